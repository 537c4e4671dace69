#!/bin/sh
# SPDX-License-Identifier: MIT
#
# answers_test.sh: right answers to each lesson pass, plausible wrong ones fail, and each official answer survives the
# faults of its `may` lines.
# Nightly: it searches the answers to each lesson.
. sim/tests/outside.sh
lessons=$tree/scenarios/lessons

# answer LESSON LINE: writes the lesson with this as its line to change, and sets $file.
answer() {
    file=$(basename "$lessons/$1"-*.fence)
    LINE=$2 awk 'BEGIN { line = ENVIRON["LINE"] }
        line ~ /^case/ ? /^case yours/ : /^ +\[yours\]/ { sub(/[^ ].*/, ""); $0 = $0 line }
        { print }' "$lessons/$file" >"$file"
}

graded() { # STATUS GRADE LINE
    case $3 in
    case*) answer "$lesson" "$3" ;;
    *) answer "$lesson" "[yours] $3" ;;
    esac
    check "lesson $lesson: $3" "$1" run --grade "$file"
    says "  $2"
}
right() { graded 0 fixed "$1"; }
wrong() { graded 1 "${2:-not fixed}" "$1" && says_not "own run, but"; }
# It passes the run that the student sees. The hint has these words, and not the answer.
hidden() {
    graded 1 "not fixed: your line works in the lesson's own run, but not in a run " "$1"
    says "$2"
    says_not "to see the run"
    says_not "$(sed 's/^.yours. //' "$lessons/$lesson"-*.key)"
}

lesson=01
right 'case yours with store-token lease-check stop-on-loss'
wrong 'case yours with lease-check holds'
wrong 'case yours with lease-check stop-on-loss holds'
wrong 'case yours with store-token holds' 'safeguard removed'

lesson=02
right 'fence wal for region'
hidden 'write wal 100' 'another balance'
hidden 'fence wal token 2' 'changed hands before'
wrong 'read wal'
wrong 'wait 1m'

lesson=03
right 'update locks/nightly set owner me until now + 100s where now >= until'
hidden 'update locks/nightly set owner me until t + 10m where until < t' 'hours apart'
hidden 'update locks/nightly set owner me until now + 2m where owner = "app-0"' 'must take over'
hidden 'update locks/nightly set owner me until now + 1m where until < now' 'must take over'
wrong 'update locks/nightly set owner me until t + 2m where until < now'

lesson=04
right 'case yours with safe-clock store-token lease-check holds'
wrong 'case yours without safe-clock with lease-check store-token holds'
wrong 'case yours without safe-clock with lease-check stop-on-loss holds'
wrong 'case yours without safe-clock with lease-check clock wall holds' 'safeguard removed'

lesson=05
right 'case yours with durable-grant store-token lease-check holds'
wrong 'case yours without durable-grant with store-token holds'
wrong 'case yours without durable-grant with store-token lease-check holds'
wrong 'case yours without durable-grant with store-token strict-majority stop-on-loss holds'

lesson=06
hidden 'update keys/job set owner none where row.until + 3s > now' 'only a little late'
hidden 'update keys/job set owner none where row.until + 400ms > now' 'only a little late'
hidden 'update keys/job set owner none where owner = me or owner = "c"' 'changed places'
hidden 'update keys/job set owner none where owner = me and me != "c"' 'changed places'
right 'update keys/job set owner none where until = row.until'
hidden 'update keys/job set owner none where me != "a"' 'another worker is the slow one'
hidden 'update keys/job set owner none where until < now + 1s' 'finishes early'
wrong 'update keys/job set owner none where until > now'

lesson=07
right 'write dns/endpoint 110 if unchanged'
hidden 'write dns/endpoint 145 if unchanged token 145' 'not paused'
hidden 'write dns/endpoint plan if unchanged token 110' 'not paused'
wrong 'write dns/endpoint 110 token 146'

lesson=08
right 'effect "deliver 1001 to 1500" key shard for shard'
hidden 'effect "deliver 1001 to 1500" key "x"' 'second shard'
hidden 'effect "deliver 1001 to 1500" key "shard-0"' 'second shard'
wrong 'effect "deliver 1001 to 1500" key me'
wrong 'effect "deliver 1001 to 1500" key shard.token'

lesson=09
hidden 'update jobs/feed set until now + 5m where epoch != job.epoch + 1' 'more than one'
hidden 'update jobs/feed set until now + 100h where epoch = job.epoch' 'must take over'
right 'update jobs/feed set until now + 5m where state = "running" and owner = me'
wrong 'update jobs/feed set until now + 5m where state = "running" and epoch = 2'
hidden 'update jobs/feed set until now + 5m where state = "running" and me = "w2"' 'only its heartbeat'
hidden 'update jobs/feed set until now + 1m where epoch = job.epoch' 'only its heartbeat'
wrong 'update jobs/feed set until now + 5m where state = "running" and until > now'

lesson=10
right 'effect "charge card 20" key recharge for recharge'
hidden 'effect "charge card 20" key 1' 'second account'
hidden 'effect "charge card 20" key me' 'takes the job over'
hidden 'effect "charge card 20" key recharge.token' 'a run in which'
wrong 'effect "charge card 20" key unique'

lesson=11
hidden 'sync 2 diskless' 'servers restart'
right 'sync 2'
hidden 'sync 2 fallback 1m' 'for days'
hidden 'async needs 2 within 1s' 'just before an order'
wrong 'sync 1'
wrong 'quorum'

lesson=12
hidden 'power-off main for 1m' 'for weeks'
wrong 'wait 1h'
wrong 'wait 1s'
wrong 'ping disk'

lesson=13
right 'if m.term > 0: save my.voted'
hidden 'if m.from = "a": save my.voted' 'changed places'
hidden 'if m.term = 1: save my.voted' 'terms are higher'
wrong 'wait 500ms'
wrong 'stop'

lesson=14
hidden 'if m.accepted > highest and m.from = "a2": let proposal = m.value' 'another acceptor'
hidden 'if m.accepted > highest and m.from != "a1": let proposal = m.value' 'another acceptor'
hidden 'if m.accepted > highest and m.accepted < 3: let proposal = m.value' 'have gaps'
hidden 'if m.accepted > highest and m.accepted < 10: let proposal = m.value' 'ballots are higher'
right 'if m.value != none and m.accepted >= highest: let proposal = m.value'
hidden 'let proposal = "tea"' 'wants something else'
hidden 'if m.accepted > 0: let proposal = m.value' 'two different values'
hidden 'if highest = 0 and m.value != none: let proposal = m.value' 'two different values'
hidden 'if m.accepted = ballot - 1 and m.value != none: let proposal = m.value' 'two different values'
wrong 'let proposal = m.value'

lesson=15
hidden 'if m.index >= 2 or my.term = 1: decide my.log[1]' 'first term is not 1'
hidden 'if m.index >= 2 or my.log[1] = my.term: decide my.log[1]' 'two entries from older terms'
right 'if m.index = last: decide my.log[1]'
hidden 'if m.index >= 2: decide my.log[1]' 'nobody crashes'
hidden 'if my.term != 3: decide my.log[1]' 'terms are higher'
hidden 'if me = "n3" or m.index = last: decide my.log[1]' 'changed places'
wrong 'if my.log[1] = my.term: decide my.log[1]'
wrong 'if m.index >= 1: decide my.log[1] at my.term'
right 'if my.log[m.index] = my.term: decide my.log[1] at 1'
right 'if my.log[m.index] = my.term:
        decide my.log[1]'
right 'if my.log[m.index] = my.term:
        [yours] decide my.log[1]'
wrong 'if my.log[m.index] = my.term:
        decide my.log[1]
        resign' 'wrong line changed'
right 'if my.log[m.index] = my.term or (my.term = 3 and m.from = "n3"): decide my.log[1]'

lesson=14
hidden 'if m.accepted > 0 and (highest = 0 or m.accepted = ballot - 1): let proposal = m.value' 'have gaps'
# In the hidden runs, each promise comes just after a whole second. The search delays one by less.
graded 1 'not fixed' 'if m.accepted > highest and wall / 1ms % 1000 < 100: let proposal = m.value'
says 'lines allow still break agreement'

for key in "$lessons"/*.key; do
    lesson=$(basename "$key" | cut -c1-2)
    answer "$lesson" "$(cat "$key")"
    holds "${key%.key}.hidden" "run "
    holds "$file" "[yours] may "
    check "the key of lesson $lesson is graded as fixed" 0 run --grade "$file"
    if [ "$lesson" = 02 ]; then
        check_long "only a restart of rs-b, which adds 7 again, is a question" 4 check -j 1 --case yours "$file"
        says 'UNDECIDED, one question: may a run end with wal = 164? Apart from that,'
    else
        check_long "it passes the class check without a condition" 0 check -j 1 --strict=safe --case yours "$file"
        if head -n 1 out | grep -q '^SAFE: '; then good; else bad "$(head -n 1 out)"; fi
    fi
    set -- fuzz -j 1 -n 3000 --case yours "$file"
    case $lesson in
    02)
        check "several faults lead to that question too" 4 "$@"
        says 'may a run end with wal = 164?'
        ;;
    05) # Waiting for a lease keeps two holders apart, but the voter has still forgotten its epoch.
        check "after a lost disk and a pause, a token can repeat" 1 "$@"
        complains 'violates one-vote, with 1 fault besides those in the file'
        ;;
    15) check "it keeps agreement under several faults" 0 "$@" --find agreement ;;
    *) check "it survives several faults of its may lines" 0 "$@" ;;
    esac
done
check "lesson 15 has no heartbeats, so after several lost messages an old leader never steps down" 1 \
    fuzz -j 1 -n 30000 --steps 1 --case yours 15-*.fence
says 'violates only-holder-works'

check "explain does not print a fix that the grader would fail" 0 explain --case yours "$lessons"/02-*.fence
says 'changing only line 31'
says_not 'if unchanged'
check "it prints one that passes" 0 explain --case yours "$lessons"/08-*.fence
lesson=08
right "$(sed -n '/^Fix:/{n;s/^ *//;s/ *(line.*//;p;}' out)"

wider() { { cat "$1"-*.fence && echo "$2"; } >wider.fence; }
wider 03 "[yours] may step wall db"
check "the same search finds the limit of a fix" 1 fuzz -j 1 -n 3000 --case yours wider.fence
wider 06 "[yours] may crash a"
check "a late request from before a crash has the same owner, and the fix of lesson 6 does not cover it" 1 \
    fuzz -j 1 -n 300000 --case yours wider.fence
says 'violates owner-releases by a'
wider 09 "[yours] may delay w1 -> db"
check "the fix of lesson 9 does not cover a completion that is minutes late" 1 \
    check -j 1 --strict=safe --case yours wider.fence
says 'NOT SAFE: acknowledged before the work in line 26. One late message'

sed '/^ask/,$d' 09-*.fence >late.fence
echo "at 1s: pause w2 for 20m" >>late.fence
check "the claim of lesson 9 leaves a finished job alone" 0 run --case yours late.fence
says " holds, and is fixed"

conclude
