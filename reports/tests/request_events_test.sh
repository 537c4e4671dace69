#!/bin/sh
# SPDX-License-Identifier: MIT
#
# request_events_test.sh: an answer about a served lock or store says what its server did.
# shellcheck disable=SC2016 # the program prints backquotes
. sim/tests/outside.sh
export COLUMNS=300

# each_tells TEXT: run, fuzz and explain all say that of a.fence, which fails without a search.
each_tells() {
    check "run tells: $1" 1 run --case a a.fence
    says "$1"
    check "fuzz tells: $1" 1 fuzz --case a a.fence -n 5 -j 1
    complains "$1"
    complains ' explain '
    check "explain tells: $1" 0 explain -v --case a a.fence
    says "$1"
    says_not safeguard
}

cat >a.fence <<'END'
fencepost 2
case a holds
param step = 1
param lie = 0
node s w reader
store db served by s
until 1s
at 0s: drop s -> w
s:
  let v = 1
  repeat:
    receive as m
    if m.kind = "write":
      let v = v + step
      send [m.from] "answer" id m.id version v
    else: send [m.from] "answer" id m.id value 7 version v + lie
w: write db/x 7
reader:
  wait 500ms
  read db/x
END
each_tells 'one request takes effect twice: s answers the write of w (db/x, id 1) with version 3, after s answered it with version 2'
says_not 'was gone'
check "the same answer to a retry is no second effect" 1 run a.fence --set step=0 --set lie=5
says_not twice

cat >lock.fence <<'END'
fencepost 2
case a holds
node s w1 w2
lock l served by s ttl 600ms
until 2s
s:
  let grants = 1
  repeat:
    receive "acquire" as m
    if grants > 0: send [m.from] "answer" id m.id token 1
    else: send [m.from] "refusal" id m.id error "conflict"
    let grants = 0
w1: acquire l
w2:
  wait 50ms
  acquire l
END
with() { { sed "$1" lock.fence && shift && printf '%s\n' "$@"; } >a.fence; }
stalls() { with "$1" 'rule turn "w2 is next"' '  after w1 acquires l within 1s: expect w2 acquires l'; }

stalls ''
each_tells '0.050s  w2 sends `acquire l` 10 times, until 0.950s: refused by s with conflict'
says 's finds `grants > 0` false'
stalls '/refusal/d'
each_tells 'w2 sends `acquire l` 10 times, until 0.950s: no reply from s'
stalls 's/"refusal".*/"redirect" id m.id to me/'
each_tells 'only redirected, last by s to s'

with '' 'at 951ms: expect w2 acquires l'
check "a failed expectation shows the requests before it" 1 run a.fence
says 'w1 sends `acquire l`: granted by s'
says_not 'no reply'
with '' 'at 1s: expect not w1 acquires l'
check "or sentences around its event" 1 run a.fence
says 'l is granted to w1'

with 's/grants = 1/grants = 0/'
for command in 1:run 0:explain '1:fuzz -n 5'; do
    # shellcheck disable=SC2086 # a command with its options
    check "${command#*:} shows that a server refuses everything" "${command%%:*}" ${command#*:} a.fence
    cat err >>out
    says 'w1 and w2 send `acquire l` 40 times, until 1.950s: refused by s' # one more is on its way
done

# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"
cat >a.fence <<'END'
fencepost 2
case a holds
case easier holds
node s w
store db served by s
until 1s
at 100ms: crash s for 100ms
s: native
w:
  write db/x 7
  wait 500ms
  [a] read db/x
END
forgetful() {
    sed "s/k->version++;/& fencepost_disk_write(0, k, 16); $1/" "$tree/model/native/course/server.c" >server.c
    build "${CC:-cc}" server.c
}
forgetful ''
each_tells '0.100s  s loses 16 bytes of disk writes: it had not synced them'
says_not easier
check "the pages of C code suggest only its own program" 1 report -o pages a.fence
holds pages/a.html "$fencepost run"
holds_not pages/index.html 'fencepost check'
forgetful 'fencepost_disk_sync();'
check "a crash loses no bytes that were synced" 1 run a.fence
says_not bytes
conclude
