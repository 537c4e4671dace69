#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A released node in C links with today's library, with its own header or today's, and its runs stay the same.
. sim/tests/outside.sh
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"
released=$tree/fuzz/tests/released/fa435d09/native

for headers in "$released" "$tree/model/native"; do
    build "${CC:-cc}" -Wall -Wextra -Werror -I"$headers" "$released/election.c"
    check "the election of fa435d09 has the same runs" 0 run --json "$released/election.fence"
    says '"digest":"d1:0cac7e26c891a0ac"'
    says '"digest":"d1:8c28fb6652d4b6d4"'
    check "its finding replays" 0 run --json "$released/found.fence"
    says '"digest":"d1:f278ab69823c19dc"'
    says '"severity":"harm"'
done

cp -R "$released/saved" "$released/election.fence" .
check "its saved search keeps its finding" 1 fuzz election.fence --case today --find split-brain -j 1 -n 1 -k --state saved
played 1
says '1 finding in saved: one-leader-per-term by n2' # other code made its 199

released=$tree/fuzz/tests/released/ca741a41/native
for headers in "$released" "$tree/model/native"; do
    build "${CC:-cc}" -Wall -Wextra -Werror -I"$headers" "$released/server.c"
    check "the server of ca741a41 has the same runs" 1 run --json "$released/stages.fence"
    says '"digest":"d1:b4889c85d64c41cf"'
    says '"digest":"d1:e6d054939cae0e86"'
    check "its finding replays" 0 run --json "$released/saved/pauses.no-stale-write.fence"
    says '"digest":"d1:4a873816315dde39"'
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
