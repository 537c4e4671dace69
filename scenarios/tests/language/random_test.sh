#!/bin/sh
# SPDX-License-Identifier: MIT
#
# random_test.sh: what a seed and each random line do, and that a seeded run is one of plain faults.
# shellcheck disable=SC2016 # the program prints backquotes
. sim/tests/outside.sh

# with FILE LINE...: writes a.fence, which is FILE.fence and these lines.
with() {
    base=$1
    shift
    { cat "$base.fence" && printf '%s\n' "$@"; } >a.fence
}
field() { sed -n "s/.*\"$1\":\"*\([^,\"}]*\).*/\1/p" out | head -n 1; }
is_between() { if [ "$1" -ge "$2" ] && [ "$1" -le "$3" ]; then good; else bad "$1 is not in $2..$3"; fi; }
times_said() { is_between "$(grep -cE "$1" out)" "$2" "${3:-$2}"; }

# Writes out the faults of a.fence, and compares the digests.
equals_its_plain_faults() {
    "$fencepost" run --json a.fence "$@" >out 2>err
    seeded=$(field digest)
    check "$name, written out" 0 shrink --as-is -o plain.fence a.fence "$@"
    "$fencepost" run --json plain.fence >out 2>err
    says "\"digest\":\"$seeded\""
    says_not '"seed"'
}

cat >talk.fence <<'END'
fencepost 2
node a b c
group peers = b c
until 10s
a:
  lead term 1
  repeat 1000:
    send others "ping"
    send b "vote"
    wait 10ms
peers:
  repeat: receive
END
with talk 'net loss 5%'
check "the measured loss is the stated one" 0 run --json a.fence
says '"seed":1,"faults_struck":0,"messages_sent":3000'
is_between "$(field messages_lost)" 114 186 # three standard deviations
first=$(field digest)
check "another seed gives another run" 0 run --json --seed 7 a.fence
says_not "$first"
seventh=$(field digest)
with talk 'net loss 5%' 'seed 7'
check "a seed line is the same as --seed" 0 run --json a.fence
says "$seventh"
check "which replaces it" 0 run --json --seed 1 a.fence
says "$first"
equals_its_plain_faults
with talk 'net a -> c loss 100%' 'net loss 0%'
check "one link has its own loss" 0 trace a.fence
times_said 'loses a to c' 1000
times_said 'loses a to b' 0

with talk 'net delay 1ms..9ms'
check "without a seed, a range takes its lower end" 0 trace a.fence
times_said '\.[0-9][0-9]1s .*c +received' 1000
check "a seed draws it" 0 trace --seed 3 a.fence
times_said '\.[0-9][0-9]1s .*c +received' 0 250
equals_its_plain_faults --seed 3

with talk 'every 1s: pause b for 1ms'
check "a fault repeats up to the end" 0 trace a.fence
times_said '\.000s +b +pauses' 9
with talk 'every 50ms..150ms: pause one of a peers for 1ms..20ms'
check "the seed chooses times, victims and lengths" 0 trace a.fence
times_said 'pauses' 90 110
for node in a b c; do times_said "$node +pauses" 19 48; done
times_said 'pauses for 7ms' 1 14
equals_its_plain_faults

with talk 'at 1s: isolate c for 1s'
check "isolate cuts one node off" 0 trace a.fence
times_said 'loses a to c' 100
times_said 'loses a to b' 0
with talk 'at 1s: slow a -> b by 3ms for 1s'
check "a slow link delays each of its messages" 0 trace a.fence
times_said '\.[0-9][0-9]4s +b +received' 200
times_said '\.[0-9][0-9]4s +c +received' 0
equals_its_plain_faults
with talk 'at 0s: drop a -> b "vote" #2' 'before a sends b "vote" #5: pause c for 1ms' 'after b receives "vote" #9: crash c'
check "a fault or an event is for one kind of message" 0 trace a.fence
times_said '0.010s +net +loses a to b.*vote' 1
times_said '0.040s +c +pauses' 1
times_said '0.091s +c +crashes' 1
equals_its_plain_faults
with talk 'at 1s: clock a drifts +2.5%'
check "a drift takes per cent" 0 trace a.fence
says 25000

with talk 'b.rival:' '  wait 1s' '  lead term 2' 'at 2s: pause whoever leads for 1s'
check "of two leaders, the later one is hit" 0 trace a.fence
times_said 'pauses|resumes' 2
times_said 'b +(pauses|resumes)' 2
with talk 'at 1s: crash a' 'every 2s: crash whoever leads'
check "a victim that never existed is reported" 0 run a.fence
says 'line 14 did nothing, because nobody led'
says '0 changes of leader, and up to 19s without one'
with talk 'net loss 50%' 'rule r "r"' '  after a leads within 3s: expect b crashes'
check "steady loss does not silence a deadline" 1 run -v a.fence
says 'ran out at 12.9'

printf '%s\n' 'fencepost 2' 'case c' 'node a b' 'a:' '  let my.n = 0' '  repeat every 1s:' '    let my.n = my.n + 1' \
    '    send b "beat"' 'b:' '  repeat: receive "beat"' 'net loss 0%' 'until 10s' >count.fence
check "a random line makes the run longer" 0 run --json count.fence
longer=$(field digest)
for when in 'at end' '[c] at end' always; do
    with count "$when: expect a.my.n <= 11" "$when: expect a.my.n <= 12"
    check "a true count holds in '$when', with the same run" 0 run --json a.fence
    says "$longer"
    check "and for other seeds" 0 fuzz -j 1 -n 1 --seeds 2 a.fence
    with count "$when: expect a.my.n <= 10"
    check "a false count breaks in '$when'" 1 run a.fence
done
with count 'at end: expect a.my.n <= 11' 'at end: expect a.my.n >= 20'
check "another line keeps the later end" 0 run a.fence
for other in '' 'at end: expect a.my.n <= 11'; do
    with count 'at end: expect a.my.n >= 20' 'may drop' "$other"
    check "in fuzz too" 0 fuzz -j 1 -n 50 --seeds 2 a.fence
    check "in a search for harm" 0 fuzz -j 1 -n 50 --seeds 2 --find harm a.fence
    check "and in exhaust" 0 exhaust --faults 1 a.fence
done
with count 'at end: expect a.my.n >= 20 and not (b restarts)' 'may crash b'
check "a search can break such a line" 1 fuzz -j 1 -n 200 --seeds 2 -o late.fence a.fence
check "its file replays" 0 run late.fence
sed '/: crash /d; s/ violates .*//' late.fence >a.fence
check "and holds without the fault" 0 run a.fence
with count 'at end: expect a.my.n = 11' 'at 5s: pause a for 11s'
check "a fault can still break the count" 1 run a.fence
with count 'rule r "r"' '  after b receives within 15s: expect b crashes'
check "a deadline keeps the later end" 1 run a.fence

while IFS='|' read -r line message; do
    with talk "$line"
    check "refused: $line" 2 run a.fence
    complains "a.fence:13:"
    complains "$message"
done <<'END'
every 0s: crash a|longer than 0s
every 1us: crash a|a longer period
net loss 101%|above 100%; write a lower one
net loss 0.05|a rate such as 0.5%
net loss 5|as in net loss 5%
net a -> d loss 5%|'d'
at 1s: clock a drifts +60%|at most 50%
at 1s: drop a -> b "vot"|did you mean 'vote'
at 1s: cut a -> b "vote"|stops all messages
at 1s: slow a -> b by 1s|'for' and a duration
at 1s: crash whoever rules|'leads', or 'holds'
at 1s: cut one of peers - whoever leads|only one
at 1s: isolate a peers|one of
END
printf '%s\n' 'fencepost 2' 'node w1..w100' 'w1..w100: wait 2s' 'node a' 'a:' '  lead term 1' '  wait 2s' 'until 1s' >crowd.fence
with crowd 'every 800us: pause whoever leads for 1us'
check "the limit of faults counts each once, however many nodes it could hit" 0 run --json a.fence
says '"faults_struck":1249,'
with crowd 'every 20us: pause whoever leads for 1us'
check "the limit of faults times nodes has its own message" 2 run a.fence
complains 'faults times nodes'
printf '%s\n' 'fencepost 2' 'node a' 'a: work 1s' 'every 1s: crash a' >a.fence
check "every needs an end" 2 run a.fence
complains 'until 1h'
printf '%s\n' 'fencepost 2' 'node seed every whoever one of loss' 'seed: work 2s' 'every: work 2s' 'whoever, one, of, loss: work 2s' \
    'at 1s: crash whoever one of' 'net seed -> loss delay 5ms' >a.fence
check "the new words reserve no name" 0 trace a.fence
times_said crashes 3

cp "$tree/scenarios/faults/an-hour-of-random-pauses.fence" hour.fence
check "a failing seed shrinks to one fault" 0 shrink --json -o found.fence hour.fence
times_said '"faults":\["[^"]*pause[^"]*"\]' 1
check "which replays" 0 run found.fence
holds_not found.fence whoever
check "its picture ends at the failure" 0 report -o drawn hour.fence
holds drawn/hour.svg 'violates no-stale-write'
holds_not drawn/hour.svg '>1h'
check "explain names the seed" 0 explain hour.fence
says '  fencepost shrink --seed 1 --case today hour.fence'
check "fuzz tries seeds" 1 fuzz --json --case today hour.fence
says '"run_seed":1'
check "and says how many" 0 fuzz --case fenced --find no-stale-write --seeds 3 -n 5 hour.fence
says 'with 3 seeds'

printf '%s\n' 'fencepost 2' 'store db' 'node a' 'until 9s' 'a: write db/x 1' 'always: expect db/x != 2' 'may pause a' >write.fence
with write 'every 2s..3s: pause a for 1s'
check "check leaves random lines out of its searches" 4 check a.fence
says 'UNDECIDED, one question: must the random faults of line 8'
check "and so does exhaust" 0 exhaust --faults 1 a.fence
says 'Not tried: the random faults of line 8'
with write 'net loss 100%' 'at end: expect db/x = 1'
check "but it plays the seeded run" 1 check a.fence

printf '%s\n' 'fencepost 2' 'node a b c' 'group g = a b c' 'until 1m' 'g:' '  repeat: wait 1s' \
    'always: expect (count g where value is up) >= 2' >three.fence
for line in 'every 5s..10s: crash one of g for 4s' 'every 5s..10s: crash a for 4s' 'at 5s: crash one of g for 4s'; do
    with three "$line" "$line"
    check "equal lines keep their draws, and get a warning: $line" 0 run a.fence
    complains 'a.fence:9:1: warning: this line repeats an earlier one'
done
with three 'every 5s..10s: crash one of g for 4s' 'every 5s..10s: crash one of g for 4001ms'
check "lines that differ by 1ms draw independently" 1 run a.fence
silent
with three 'every 5s: pause a for 1s' 'every 5s: pause a for 1s'
check "equal lines that draw nothing get no warning" 0 run a.fence
silent

printf '%s\n' 'fencepost 2' 'store db' 'node w' 'until 1m' 'w:' '  write db/started 1' '  work 10s' '  write db/done 1' \
    'net loss 20%' 'at end: expect db/done = 1' >a.fence
check "shrinking does not end a run before its work" 0 shrink --json --seed 2 a.fence
times_said '"faults":\["[^"]*drop[^"]*"\]' 1

sed '/^every/d' hour.fence >many.fence
awk 'BEGIN { for (i = 1; i < 120; i++) print "at " i * 10 "s: pause w1 for " (i == 100 ? "20s" : "1ms") }' >>many.fence
sed 's|^at 1000s|before w1 writes db/report #500|' many.fence >a.fence
check "the guilty fault may come after the 64th" 0 shrink --json a.fence
times_said '"faults":\["[^"]*pause[^"]*"\]' 1

printf '%s\n' 'fencepost 2' 'node a b' 'a:' '  let n = 0' '  repeat 40:' '    let n = n + 1' '    lead term n' '    wait 1s' '    resign' \
    'b:' '  wait 1m' '  lead term 2' >a.fence
check "a term that the rule has forgotten does not pass" 4 run a.fence
says 'older than the last 32'
conclude
