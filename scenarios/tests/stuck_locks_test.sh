#!/bin/sh
# SPDX-License-Identifier: MIT
#
# stuck_locks_test.sh: no-lock-forever judges every kind of lock, in a run, an explanation and both searches.
. sim/tests/outside.sh

rule=no-lock-forever
holds="holds and $rule" breaks="violates $rule by a" crash='at 1s: crash a'
half_done="$breaks and whole-work"

# story NAME CASE LINES [STEPS]: a takes $lock by the step $take. b waits 100s and then does STEPS.
story() {
    printf 'fencepost 1\nscenario "t"\ncase c %s\n%b\nnode a b\na:\n  %b\n  work 2s\nb:\n  wait %s\n  %b\n%b\n' \
        "$2" "$lock" "$take" "${wait:-100s}" "${4:-work 1s}" "$3" >s.fence
    check "$1" 0 run -v s.fence
}

# every_command NAME [STATUS]: STATUS is that of a search when the rule allows three leases.
every_command() {
    story "$1: a living holder breaks nothing" "with $rule 5s $holds" ''
    story "$1: the lease frees the lock" "$holds" "$crash"
    story "$1: the lease is longer than the stated time" "with $rule 5s $breaks" "$crash"
    check "$1: explain" 0 explain -v s.fence
    says "was still locked for a, which had crashed"
    says "a crashed at 1.000s while it held l"
    for search in "fuzz --schedules 100" exhaust; do
        for pair in 5s:1 "30s:${2:-0}"; do
            story "$1: no crash is planned" "with $rule ${pair%:*} holds" 'may crash a\nuntil 2m'
            # shellcheck disable=SC2086
            check "$1: $search, ${pair%:*}" "${pair#*:}" $search s.fence --find $rule
        done
    done
}

take='acquire l'
for kind in central 'quorum voters 3' redis; do
    lock="lock l $kind ttl 10s"
    every_command "$kind"
done
story "a clock that is set back keeps a Redis key" "$breaks" "$crash\nat 2s: wall l jumps -1h"
says "nothing freed it in time"
story "a grant to a dead client counts" "with $rule 5s $breaks" 'after a asks l: crash a'
says "which had asked and then crashed"
story "both rules take a time" "with $rule 12s progress 1m $holds" "$crash"
lock='lock l central ttl 10s lock-delay 60s'
story "the default allows for a lock-delay" "$holds" "$crash"
story "a stated time does not" "with $rule 30s $breaks" "$crash"
take='acquire l\n  release l'
story "a released lock is not stuck" "with $rule 1s $holds" "$crash"

lock='table l\n  as lock owner o until e\n  row 1 o none e 0s'
take='update l/1 set o me e now + 10s where o = none'
every_command table 1 # a restarts, and its own old name keeps it out
story "nobody looks at the end of the lease" "$breaks" "$crash" "$take"
story "a second statement takes the expired row" "$holds" "$crash" \
    "$take\n  on refused:\n    update l/1 set o me e now + 10s where e < now"
take="$take\n  on refused:\n    update l/1 set o me e now + 10s where e < now"
every_command "table whose claim looks at the lease"

lock='table l\n  as lock owner o until e\n  row 1 o none e 0s step 0'
claim='update l/1 set o me e now + 10s where step = 0 and e < now'
take="$claim\n  update l/1 set step 1"
story "a claim is refused only because the work is done" "$holds" "$crash" "$claim"
story "it would be refused anyway" "$breaks" "$crash" 'update l/1 set o me e now + 10s where step = 0 and o = none'
take="$take\n  work 2s\n  update l/1 set step 0"
story "a mark that the holder would have taken back keeps the others out" "$half_done" "$crash" "$claim"
take="$claim\n  update l/1 set step 1\n  work 2s\n  delete l/1"
story "so does a mark that would have gone with the row" "$half_done" "$crash" "$claim"
story "a restarted holder is kept out too" "$half_done" "$crash for 30s"
sed 's/ and whole-work//' s.fence >asked.fence
check "a stuck lock that the case predicts does not answer the question about its work" 4 run asked.fence
says "as expected, but the case does not predict the half-done work"
take="$claim\n  update l/1 set step 1"
story "unless its work is done" "$holds" "$crash for 30s"

lock='table l\n  as lock owner o\n  row 1 o none'
take='update l/1 set o me where o = none'
story "a row without a lease stays locked" "$breaks" "$crash"
story "a backup brings a dead holder back" "violates owner-releases and $rule by a" \
    "$crash\nat 20s: restore l to 5s\nb.sweeper:\n  wait 10s\n  update l/1 set o none"
says "a backup gave l/1 back"
story "a backup frees the row" "$holds" "$crash\nat 5s: restore l to 0s"
story "so does a lost disk" "$holds" "$crash\nat 5s: crash l for 1s losing everything"
story "a time alone does not ask for the rule" "with $rule 5s holds" "$crash"
complains "write 'holds and $rule'"
story "it is only a warning" holds "$crash"
story "the run ends too early to tell" "$holds" "$crash\nuntil 30s"
says "undecided  $rule l/1"
wait=20s
story "a sweeper frees the row in time" "violates owner-releases" "$crash" 'update l/1 set o none'
check "and no warning comes" 0 run --json s.fence
says_not $rule
take='update l/1 set o me where o = none or o = me'
story "a restarted holder goes on with its row" "$holds" "$crash for 5s"
conclude
