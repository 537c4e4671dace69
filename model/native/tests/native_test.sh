#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Nodes in C: the starter, the calls of the header, and nodes that misbehave.
. sim/tests/outside.sh
# shellcheck source=model/native/tests/building.sh
. "$tree/model/native/tests/building.sh"

check "new writes the starter" 0 new c-election
check "new overwrites nothing" 2 new c-election
check "plain fencepost says how to build it" 2 run election.fence
complains 'pkg-config --cflags --libs fencepost'

build "${CC:-cc}" -Wall -Wextra -Werror election.c
check "fuzz finds the vote that is not synced" 1 fuzz election.fence --find split-brain -j 2 -o found.fence
check "one core finds the same" 1 fuzz election.fence --find split-brain -j 1 -o again.fence
same found.fence again.fence
check "explain shows messages, variables and logged lines" 0 explain found.fence
says 'sends "vote" (term='
says 'sets voted to -1'
says 'logs: elected with 2 of 3 votes'
says_not 'fencepost check'
check "so does the timeline" 0 report -o pages found.fence
holds pages/found.html '>voted<'
holds pages/found.html 'elected with 2 of 3 votes'
echo 'for a in cluster: always: expect a.my.term never decreases' | cat election.fence - >terms.fence
check "an invariant reads what a node shows" 1 fuzz terms.fence --case fixed -o terms-found.fence
"$fencepost" explain terms-found.fence >out 2>err
says ': the node showed it at '
printf '%s\n' 'net loss 5%' 'every 200ms..400ms: crash whoever leads for 50ms' 'at 0s: drop n0 -> n1 "vote"' |
    cat election.fence - >seeded.fence
check "random lines hit nodes in C" 0 run --json --case fixed seeded.fence
says_not '"holder_changes":0'
digest=$(grep -o '"digest":"[^"]*"' out)
check "and can be written out" 0 shrink --as-is --case fixed -o plain.fence seeded.fence
check "with the same digest" 0 run --json plain.fence
says "$digest"
check "the fixed election shows nothing" 0 fuzz election.fence --case fixed --find split-brain -n 3000
says_not 'every line ran'
says_not 'exhaust'
for command in check exhaust; do
    check "$command refuses it" 2 $command election.fence
    complains 'can only be sampled'
done

build "${CC:-cc}" "$tree/model/native/tests/probe.c"
dies SEGFAULT 'a segmentation fault'
dies ASSERTS 'n->starts == 1'
dies EXITS 'it called exit()'
dies DIES_IN_STOP 'n->act != DIES_IN_STOP'
dies BAD_NODE 'fencepost_send: the node must be from 0 to 1, not 7'
check "a search for another rule tells of the deaths" 0 fuzz s.fence --find agreement -n 500
says 'the C code died'

probe TWO_BUGS 'case c violates assertion' 'at 10ms: crash a for 10ms' 'at 50ms: crash a for 10ms'
check "shrinking keeps the assert that needs two crashes" 0 shrink s.fence -o found.fence
check "and does not slip to the one that needs one" 0 run found.fence
says 'starts != 3'

probe DIES_AFTER_SYNC 'case c violates assertion' 'at 10ms: crash a for 10ms' 'at 50ms: hang-disk a'
check "a death counts although the run ends while the node waits for its disk" 0 run s.fence

probe USES_GLOBAL 'at 10ms: crash a for 10ms'
check "a global variable is found" 2 run s.fence
complains 'step 1 was fencepost_send, which in a replay gets other bytes'
probe USES_GLOBAL 'may crash'
check "also by a search" 2 fuzz s.fence -j 2
complains 'is not deterministic'

probe SYNCS 'before a persists: crash a for 1s' 'after b persists: crash b for 1s'
check "a crash loses only what was not synced" 0 trace s.fence
says_not 'a prints (<b>start</b> 2'
says 'b prints (<b>start</b> 2'
name="each start has its own random id"
if [ "$(sed -n 's/.*, id //p' out | sort -u | wc -l)" -eq 4 ]; then good; else bad "not four ids"; fi
check "a logged line is text in JSON" 0 trace s.fence --json
says '"text":"synced"'
check "and on a page" 0 report -o pages s.fence
holds_not pages/s.html '<b>start'
probe SYNCS 'at 0s: hang-disk a for 2s'
check "a node goes on while its asynchronous sync hangs" 0 trace s.fence
says '0.100s  a times-out'
says '2.001s  a prints (synced)'
probe LEASES 'at 0s: hang-disk a for 2s'
check "a plain sync makes it wait" 0 trace s.fence
says '2.101s  a times-out'

probe LEASES 'at 500ms: pause a' 'at 900ms: expect a holds leadership' 'at 1050ms: expect not a holds leadership'
check "a lease ends in a paused node" 0 run s.fence

probe WRITES 'store db' 'case plain violates no-stale-write' 'case fenced with store-token holds' \
    'before a writes: pause a for 2s' '[fenced] at end: expect db/x = 11'
check "a yield needs its variable" 2 run s.fence
sed_lines 's/^  native/  repeat:\n    native as v\n    write db\/x v\n    on failure: let my.refused = 1/' s.fence >w.fence
check "a fenced store refuses the write of an old leader" 0 run w.fence
check "and the node learns that" 0 trace w.fence --case fenced
says 'a prints (refused 1)'

build "${CC:-cc}" -DHAS_TERMS=false "$tree/model/native/tests/probe.c"
probe LEASES
check "without terms, two leaders are a failure also without --find" 1 fuzz s.fence -o found.fence
complains single-primary
complains '/sim explain found.fence'
probe SEGFAULT 'at 10ms: crash a for 10ms'
check "a death under the file's own faults is told too" 1 fuzz s.fence
complains 'a segmentation fault'

conclude
