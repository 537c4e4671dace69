#!/bin/sh
# SPDX-License-Identifier: MIT
#
# references_test.sh: a reference run that breaks a rule is no measure of the right result.
. sim/tests/outside.sh

# If the second worker begins after the mark has expired, the side effect happens twice.
cat >cron.fence <<'END'
fencepost 2
table marks
  expire at ends
node w1 w2
until 10s
may crash marks
w1, w2:
  let sent = 0
  repeat every 1s:
    if sent = 0:
      let sent = 1
      insert marks/tick ends now + 1m
      on failure: continue
      effect "cron" key "tick"
END
check "a side effect with a key is not expected twice" 1 fuzz cron.fence -n 3000 -j 1 -o found.fence
complains 'happened 0 times, not 1'
holds_not err '..'
{ sed 's/ key "tick"//' cron.fence && echo 'always: expect effect "cron" at most once'; } >bound.fence
check "nor is one that a line of the file limits" 1 fuzz bound.fence -n 3000 -j 1 -o found.fence
complains 'happened 0 times, not 1'

# Whoever finds no rival at work sends the mail. So one after another, both do.
cat >race.fence <<'END'
fencepost 2
store db busy 0
node w1 w2
start w2 at 500ms
may delay up to 1ms
w1, w2:
  read db/busy as busy
  if busy = 0:
    write db/busy 1
    effect "mail" key "order"
    work 1s
    write db/busy 0
END
check "a worker whose \`if\` skips all its work has given up, and needs no reference run" 0 run race.fence
echo '  write db/seen 1' >>race.fence # now the second worker does not give up
unjudged='because the workers break a rule even without faults, if they run one after another'
check "if no reference run remains, fuzz says that the result is not judged" 4 fuzz race.fence -n 50 -j 1
says "Undecided: right-result, $unjudged"
check "exhaust finds the start at which both send it" 1 exhaust race.fence --find harm --faults 1 -j 1
complains 'violates effect-once, with no fault'
check "a run does not pass either" 4 run race.fence
says "$unjudged"
check "check finds that start too" 1 check race.fence -j 1
says 'start w2 at'
says "$unjudged"
{ cat race.fence && echo 'ignore rule effect-once'; } >ignored.fence
check "a rule that the file ignores takes no reference run away" 1 run ignored.fence
says_not "$unjudged"
conclude
