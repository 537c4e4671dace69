#!/bin/sh
# SPDX-License-Identifier: MIT
#
# plain_finding_test.sh: the faults of a finding end if they can, and --time limits shrinking.
# Slow: it shrinks several findings.
. sim/tests/outside.sh

check "an election bug needs no endless fault" 1 fuzz "$tree/scenarios/start/election.fence" --case today \
    --find split-brain --rediscover all -j 1
complains ', with 2 faults'
grep -E ': (cut|partition|crash|pause|suspend) ' out | grep -v ' for ' >endless
holds_not endless :

# A deadline waits for a fault that ends, and this worker recovers from every such cut.
cat >deadline.fence <<'END'
fencepost 2
node w boss
until 60s
rule alive "the worker works in every 25s"
  every 25s: expect w works
boss:
  repeat every 1s: send w "go"
w:
  repeat:
    receive "go"
    work 1ms
may cut
END
for search in 'fuzz -j 1' 'exhaust --faults 1'; do
    # shellcheck disable=SC2086
    check "$search: a deadline that only an endless cut breaks" 1 $search deadline.fence
    holds err 'only under faults that never end'
done
check "JSON says so too" 1 fuzz deadline.fence --json
says '"needs_endless_faults":true'
awk '/receive "go"/ { print $0 " within 3s"; print "    on timeout: stop"; next } { print }' deadline.fence >finite.fence
check "a worker that gives up misses it after a cut that ends" 1 fuzz finite.fence
says ' for '
holds_not err 'never end'

# A proof that this needs so many faults would take days, because `pattern` keeps the states apart.
cat >many.fence <<'END'
fencepost 2
node a b
store s
until 30s
rule few "b misses fewer than six beats"
  always: expect s/missed = none or s/missed < 6
a:
  repeat every 100ms: send b "beat"
b:
  let missed = 0
  let pattern = 0
  repeat:
    let pattern = (pattern * 31 + missed) % 1000003
    receive "beat" within 150ms
    on timeout:
      let missed = missed + 1
      write s/missed missed
      write s/pattern pattern
may drop
may delay up to 20ms
END
check "--time ends a proof that --steps would allow" 1 fuzz many.fence -j 1 -n 1000000 --steps 1000000 --time 3s
complains 'may not be minimal: --time ran out'
conclude
