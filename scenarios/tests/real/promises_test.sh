#!/bin/sh
# What each promise of a file with `runs` accepts and refuses, and how long its runs last.
# Slow: it plays dozens of runs of shell scripts.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"

plays() { # NAME STATUS TEXT LINE...
    what=$1 status=$2 text=$3
    shift 3
    printf '%s\n' 'fencepost 2' "$@" >p.fence
    check "$what" "$status" run --real p.fence
    cat err >>out
    says "$text"
}

# --- effects and jobs ----------------------------------------------------------------------------------------------

jobs='line "queued" means job
line "paid" means effect at least once'
twice='node w runs "echo queued 7; echo paid 7; echo paid 7"'
plays 'two effects may share a key' 0 'no harm' 'node w runs "echo paid 7; echo mailed 7"' \
    'line "paid" means effect' 'line "mailed" means effect'
plays 'at least once allows a repetition' 0 'no harm' "$twice" "$jobs"
plays 'each such effect is needed' 1 'had no "mailed"' "$twice" "$jobs" 'line "mailed" means effect at least once'
plays 'an ignored rule is no harm' 0 'no harm' "$twice" 'line "queued" means job' 'line "paid" means effect' \
    'ignore rule effect-once'
plays 'an effect may be printed before its job' 0 'no harm' 'node w runs "echo paid 7; echo queued 7"' "$jobs"
plays 'there may be more jobs than a model has names' 1 '"queued 70000"' "$jobs" \
    "node w runs \"seq -f 'queued %.0f' 70000; seq -f 'paid %.0f' 69999\""

# --- locks and leaders ---------------------------------------------------------------------------------------------

both='node a runs "echo got A; echo got B; echo left B; sleep 5; echo left A"
line "left" means not holding'
keyed='line "got" means holding per key'
plays 'a release frees only its key' 1 'b printed "got A"' "$both" "$keyed" 'node b runs "sleep 2; echo got A"'
plays 'two keys are two locks' 0 'no harm' "$both" "$keyed" 'node b runs "sleep 2; echo got B"'
plays 'keys without per key get a hint' 0 'write `means holding per key` in line 4' "$both" 'line "got" means holding'
plays 'so does a key that is more than a name' 0 'took the lock "A token 1", but released "A"' "$both" "$keyed" \
    'node b runs "echo got A token 1; echo left A"'
plays 'a leader holds beside its keys' 1 'b printed "leads"' "$keyed" 'line "left" means not holding per key' \
    'line "leads" means holding' 'node a b runs "echo leads; echo got A; echo left A; sleep 1"'
paused='line "got" means holding unless paused
line "left" means not holding
node b runs "sleep 5; echo got; sleep 20"'
plays 'a paused holder may step down' 0 'no harm' "$paused" 'at 2s: pause a for 9s' \
    'node a runs "echo got; sleep 3; sleep 0.5; echo left"'
plays 'but it may not hold on' 1 'a had resumed and still held ("got") at 20.000s' "$paused" 'at 2s: pause a for 9s' \
    'node a runs "echo got; sleep 3; sleep 12; echo left"'
plays 'a short pause excuses little' 1 'single-holder' "$paused" 'at 5990ms: pause a for 20ms' \
    'node a runs "echo got; sleep 5.5; echo left"'
plays 'the kill of a deployment ends a hold' 0 'no harm' "$paused" 'at 2s: deploy a within 3900ms' \
    "node a runs \"trap '' TERM; mkdir once && echo got; sleep 9\""
plain='line "got" means holding
line "left" means not holding
node b runs "sleep 6; echo got"'
plays 'a release does not end the hold of another process' 1 'single-holder' "$plain" \
    'node a runs "h() { echo got; sleep 5; echo left; }; h & sleep 3; h"'
says_not 'had ended'
plays 'the crash of a holder ends a hold that a pipe has passed on' 0 'no harm' "$plain" \
    'node a runs "(echo got; exec sleep 8) | cat; sleep 9"' 'at 2s: crash a process "sleep 8"'
plays 'a hold that outlasts a release ends with its process' 0 'no harm' "$plain" \
    'node a runs "(echo got; sleep 2) & echo got; sleep 1; echo left; sleep 9"'
plays 'a process that does not hold releases for its node' 0 'no harm' "$plain" \
    'node a runs "(echo got; sleep 9) & sleep 1; echo left; wait"'
plays 'a hold outlasts the command that printed it' 1 'the process that said so had ended' "$plain" \
    'node a runs "/bin/echo got; sleep 9"'
plays 'a drop that meets no message' 0 'this fault met no message' "$plain" 'node a runs "true"' 'at 2s: drop a -> b'
plays 'a misspelt process' 2 "expected 'process'" "$plain" 'at 2s: pause b proces "sleep"'
plays 'a server that does the jobs' 1 'only a server printed "paid"' "$jobs" 'at 2s: pause w for 1s' \
    'server s runs "sleep 2; echo paid 7"' 'node w runs "echo queued 7; sleep 3"'
boot='node w runs "echo boot $(cat /proc/sys/kernel/random/boot_id); sleep 5"'
plays 'a crash keeps the boot id' 1 'effect-once' "$boot" 'line "boot" means effect' 'at 2s: crash w for 1s'
plays 'a reboot changes it' 0 'no harm' "$boot" 'line "boot" means effect' 'at 2s: reboot w for 1s'
terms='line "won" means leading in term
node a runs "seq -f won=%.0f 50; echo won 50; sleep 9"'
plays 'leaders of two terms may overlap' 0 'no harm' "$terms" 'node b runs "echo won by n1 in 51"'
plays 'no term is forgotten' 1 'two leaders in term 1:' "$terms" 'node b runs "sleep 20; echo won 1 with 2 votes"'
plays 'a term is a number' 2 'needs the number of a term' "$terms" 'node b runs "echo won"'

# --- progress ------------------------------------------------------------------------------------------------------

# After a crash it sleeps for $1 seconds. It takes a job out of the queue before it does the work.
cat >work.sh <<'END'
mkdir started 2>/dev/null || sleep "$1"
while sleep 10; do
    echo polls
    for job in job*; do
        test -e "$job" && rm "$job" && sleep 2 && echo "paid $job"
    done
done
END
stuck='node w runs "sh work.sh 9999"
until 2m'
late='node w runs "sh work.sh 200"
until 2m'
sound='node w runs "sh work.sh 0"
until 2m'
shop='node shop runs "sleep 15; touch job1; echo queued job1"'
crash='at 18s: crash w for 1s'
polls='line "polls" means progress'
count='at end: expect count prints "paid" = 1'
plays 'a line that stops' 1 'progress: it never works again: no node printed "polls" from 11.000s' "$stuck" "$polls" "$crash"
plays 'a line that is late' 0 'no harm' "$late" "$polls" "$crash"
plays 'a fault without an end proves no stall' 4 'a fault was still at work' "$sound" "$polls" 'at 18s: pause w'
plays 'nor does a dead worker' 4 'no node was left to print' "$sound" "$polls" 'at 18s: crash w'
plays 'a worker that gives up has broken its promise' 1 'w ended at 49.000s, and no node was left' "$polls" 'until 2m' \
    'node w runs "mkdir started || exec sleep 30; while sleep 10; do echo polls; done"' "$crash"
plays 'a run that ends just after its fault says so' 0 'too soon after the faults' "$sound" "$shop" "$jobs" \
    'at 100s: pause w for 10s'
plays 'a line that only a fault brings out proves nothing' 4 'no run without faults shows how often' "$polls" "$crash" \
    'node w runs "mkdir started || echo polls; sleep 999"' 'until 2m'
plays 'a rare line has not stopped' 0 'no harm' 'node w runs "while sleep 3600; do echo polls; done"' "$polls" 'until 150m'
plays 'a progress line that is misspelt' 2 'no node printed "pols"' "$sound" "$polls" 'line "pols" means progress'
plays 'an open job and no more polls' 1 'w printed "polls" about every 12s, but here no node did after 11.000s' \
    "$stuck" "$shop" "$jobs" "$crash"
check 'the stall comes first, and the lost job stays' 1 run --real --json p.fence
says '"violations":[{"invariant":"progress"'
says '"invariant":"no-lost-job"'
check 'explain compares with the run without faults' 0 explain --real p.fence
says 'w prints: polls   <- the last of its kind'
says 'What stopped'
check 'also as JSON' 0 explain --real --json p.fence
says '"stopped":["without faults w printed'
plays 'a stall counts where a lost job does not' 1 'progress' "$stuck" "$shop" "$jobs" "$crash" 'ignore rule no-lost-job'
says_not 'no-lost-job'
plays 'a late job is not lost' 0 'no harm' "$late" "$shop" "$jobs" "$crash"
plays 'a job that dies with its worker is no stall' 1 'no-lost-job' "$sound" "$shop" "$jobs" 'at 22s: crash w for 1s'
says_not 'progress'
plays 'a silent worker that takes no new job' 1 'no job was done from 31.000s' "$jobs" "$crash" 'until 2m' \
    'node w runs "sh work.sh 9999 | grep --line-buffered paid"' \
    'node shop runs "for n in 1 2; do sleep 30; touch job$n; echo queued job$n; done"'
plays 'a false result and no more polls' 1 'progress' "$stuck" "$shop" "$count" "$crash"
plays 'late work is no false result' 0 'ended at 23' "$late" "$shop" "$count" "$crash"
says 'was false at `until` (2m)'
plays 'nor is it for an output' 0 'no harm' "$late" "$shop" "$crash" 'at end: expect output "ls | grep ^job | wc -l" = 0'
plays 'a result that stays false is harm, and no stall' 1 'at-end' "$sound" "$shop" "$count" 'at 22s: crash w for 1s'
says_not 'progress'
plays 'a result counts as soon as it is true' 0 'no harm' "$sound" 'at end: expect count prints "polls" = 15'
plays 'a worker that is down at until may still finish' 0 'no harm' "$sound" "$shop" "$count" 'at 18s: crash w for 2m'
chatty='node w runs "echo queued 1; for i in $(seq 30); do echo a; sleep 1; done; echo paid 1; sleep 999"
limit events 25
until 10s'
plays 'a limit that ends the extra time loses no job' 4 '`limit events N`' "$chatty" "$jobs"
plays 'nor does it make a result false' 4 '`limit events N`' "$chatty" "$count"
plays 'a longer text that takes every line is named' 2 'each printed "poll" counted for "polls" (line 4)' "$sound" \
    "$polls" 'line "poll" means effect'
plays 'a producer that never ends loses no job' 0 'no harm' "$sound" "$jobs" \
    'node shop runs "while sleep 7; do n=$((n + 1)); touch job$n; echo queued job$n; done"'
plays 'a run ends when nothing can break any more' 0 'ended at 36.000s' "$sound" "$shop" "$jobs" "$crash"
plays 'but it waits for a later producer' 1 'queued other' "$sound" "$shop" "$jobs" "$crash" \
    'node other runs "sleep 90; echo queued other"'
plays 'and for a later fault' 0 'ended at 1' "$sound" "$shop" "$jobs" 'at 100s: pause w for 1s'
plays 'a server that does not come back' 4 'the server db did not come back' "$sound" "$shop" "$jobs" \
    'server db runs "mkdir data && sleep 999"' 'at 3s: crash db for 2s'

one_node 'mkdir lock; echo passed; rmdir lock; echo passed; echo TypeError: x; echo Node.js v20; exit 1'
check 'explain marks the step before the harm, and quotes an error' 0 explain --real w.fence
says "rmdir lock   <- the last step before the harm"
says 'w ends with status 1, after it printed: TypeError: x'

# --- bad input -----------------------------------------------------------------------------------------------------

plays 'a misspelt rule' 2 "did you mean 'effect-once'" "$twice" "$jobs" 'ignore rule efect-once'
plays 'no rule is left' 2 'every rule is ignored' "$twice" "$jobs" 'ignore rule no-lost-job'
plays 'at least once needs jobs' 2 'p.fence:3:6: error: nothing says for which keys' "$twice" \
    'line "paid" means effect at least once'
plays 'at most once' 2 'expected `at least once`' "$twice" 'line "paid" means effect at most once'
plays 'a misspelt option' 2 "did you mean 'unless'" "$twice" 'line "paid" means holding unles paused'
plays 'leading without a term' 2 'or `holding` for a leader without terms' "$twice" 'line "paid" means leading'
plays 'keys only in the release' 2 'no line means `holding per key`' "$twice" 'line "a" means holding' \
    'line "b" means not holding per key'
conclude
