#!/bin/sh
# SPDX-License-Identifier: MIT
#
# same_token_test.sh: two leaders with the same token are harm for every command, and other double grants are not.
. sim/tests/outside.sh

# design FILE SAFEGUARDS LOCK LINE...: two workers that write under that lock.
design() {
    file=$1
    printf '%s\n' 'fencepost 2' "case it $2" "lock leader $3" 'store db' 'node a b' 'a, b:' '  acquire leader' \
        '  write db/x "done"' '  work 5s' '  release leader' >"$file"
    shift 3
    printf '%s\n' "$@" >>"$file"
}
has_severity() { says "\"severity\":\"$1\""; }
split='at 0s: partition a leader.1 leader.2 | b leader.3 leader.4 for 30s'

design split.fence 'without strict-majority' 'quorum voters 4 ttl 10s' "$split" 'may crash'
check "an even split in which both sides write is not safe" 1 check split.fence -j 1
says 'NOT SAFE: split-brain (quorums do not overlap) in line 7. The file'"'"'s own faults can give two holders the same token'
says 'with strict-majority'
check "a search for harm finds it" 1 fuzz split.fence --find harm -n 50 -j 1 -o found.fence
check "a search for split-brain does not call it harmless" 1 fuzz split.fence --find split-brain -n 50 -j 1
says_not 'no harm'
check "and neither does its run" 1 run split.fence --json
has_severity harm

design fenced.fence 'without strict-majority with store-token' 'quorum voters 4 ttl 10s' 'may partition'
check "a store that checks tokens does not mend it, and a search finds the split itself" 1 check fenced.fence -j 1
says 'same token'
design majority.fence 'with store-token' 'quorum voters 3 ttl 10s' 'may crash a b up to 1s'
check "a quorum lock names the rule among its requirements" 0 check majority.fence -j 1
says 'one-leader-per-term'
says_not 'single-grant'

design counts.fence 'without durable-grant with store-token' 'central ttl 10s' 'may crash leader up to 1s'
check "a double grant with different tokens that the store contains is safe" 0 check counts.fence -j 1
says 'no harm: split-brain'
says_not 'single-grant'
check "exhaust agrees" 0 exhaust counts.fence --find harm --faults 1 -j 1

design later.fence 'without monotonic-token' 'central ttl 10s' 'start b at 20s' 'at 10s: crash leader for 1s'
check "an unchecked token that comes again after its lease does no harm" 1 run later.fence --json
has_severity broken-promise
design none.fence 'without durable-grant' 'central ttl 10s token none' 'start b at 3s' 'at 1s: crash leader for 1s'
check "a lock without tokens repeats none" 1 run none.fence --json
has_severity broken-promise
conclude
