#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A released node in C links with today's library, with its own header or today's, and has the same runs with both.
. sim/tests/outside.sh
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"
released=$tree/fuzz/tests/released/fa435d09/native

# same_with_both FILE: the first call keeps the latest answer in that file, and the second compares with it.
same_with_both() { if [ -e "$1" ]; then same "$1" out; else cp out "$1"; fi; }

for headers in "$released" "$tree/model/native"; do
    build "${CC:-cc}" -Wall -Wextra -Werror -I"$headers" "$released/election.c"
    check "the election of fa435d09 does what it predicts" 0 run --json "$released/election.fence"
    same_with_both election.json
    check "its finding replays" 0 run --json "$released/found.fence"
    says '"severity":"harm"'
done

cp -R "$released/saved" "$released/election.fence" .
check "its saved search keeps its finding" 1 fuzz election.fence --case today --find split-brain -j 1 -n 1 -k --state saved
played 1
says '1 finding in saved: one-leader-per-term by n2' # other code made its 199

released=$tree/fuzz/tests/released/ca741a41/native
for headers in "$released" "$tree/model/native"; do
    build "${CC:-cc}" -Wall -Wextra -Werror -I"$headers" "$released/server.c"
    check "the server of ca741a41 fails its unfinished stages" 1 run --json "$released/stages.fence"
    same_with_both stages.json
    check "its finding replays" 0 run --json "$released/saved/pauses.no-stale-write.fence"
done

cp -R "$released/saved" served
check "its saved search keeps its findings" 1 fuzz "$released/stages.fence" --case pauses -j 1 -n 1 -k --state served
says '6 findings in served'

sed 's/answer(r->id, s->token,/answer(r->id, FENCEPOST_NONE,/' "$released/server.c" >tokenless.c
sed 's/^lock l .*/& token none/; /^ *fence db/d' "$released/stages.fence" >a.fence
build "${CC:-cc}" tokenless.c
check "its grants need a token" 1 run --case pauses "$released/stages.fence"
says 'the token of a grant'
check "unless the lock has none" 0 run --case pauses a.fence

# These nodes do not call every function. C refuses a second declaration with another type.
grep -hE '^[a-z].* fencepost_[a-z_]+\(' "$tree"/fuzz/tests/released/*/native/fencepost.h >declarations
{
    echo '#include <fencepost.h>'
    echo 'void (*functions[])(void) = {'
    sed 's/^[^(]* \(fencepost_[a-z_]*\)(.*/(void (*)(void))\1,/' declarations
    echo '};'
    cat declarations
} >functions.c
build "${CC:-cc}" functions.c "$released/server.c"
conclude
