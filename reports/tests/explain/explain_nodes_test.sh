#!/bin/sh
# SPDX-License-Identifier: MIT
#
# explain_nodes_test.sh: explanations, pictures and exports of nodes that lead, send and save.
. sim/tests/outside.sh

story() { printf '%s\n' 'fencepost 2' 'node a b' 'until 12s' "$@" >s.fence; }
explains() { check "$1" 0 explain --commands s.fence; }
draws() { check "$1" 0 report -o drawn s.fence; }

# pair FAULT...: b leads when the beats of a stop.
pair() {
    story 'case c violates one-leader-per-term' 'a:' '  lead term 1' '  repeat every 1s: send b "beat" term 1' 'b:' \
        '  repeat:' '    receive "beat" within 3s' '    on timeout: break' '  lead term 1' '  wait 20s' "$@"
}

pair 'at 4500ms: partition a | b'
explains "a timeout leads to the last message that came, and the first that did not"
says '4.000s  a sends "beat" (term=1) to b'
says '5.001s  net loses a message (beat) from a to b'
says '7.001s  b times out'
says 'At 7.001s b began to lead in a term'
says 'a and b led at once from 7.001s to the end of the run.'
for word in lease leadership service token; do holds_not out "$word"; done

draws "a timeline has the messages, the terms, the sides and the two leaders"
for words in 'beat, term 1' 'leads in term 1' 'partition' '2 leaders'; do
    holds drawn/s.svg ">$words<"
done
holds drawn/s.html '"from":7001000000,"to":12000000000,"text":"a and b lead at once"'
holds drawn/s.html '"sides":[0,1,2]'
holds drawn/s.html '"text":"a repeats"'
holds_not drawn/s.html 'holds leadership'

exports() {
    check "the format $1 has $2" 0 trace --format "$1" s.fence
    says "$2"
}
exports text 'a sends b "beat" (term=1)'
exports jsonl '"fields":{"value":"beat","message.term":1}'
exports csv '(term=1)'
exports perfetto '"name":"b leads in term 1"'
exports edn ':type :ok, :f :lead, :on "leadership", :value {:fence 1}'
exports edn ':type :ok, :f :receive, :on "a", :value "beat"'
exports mermaid 'p1-xp2: 5.001s sends #34;beat#34; (term=1) to b'
exports mermaid 'activate p2'
exports shiviz 'begins to lead in term 1'
exports dot 'begins to lead in term 1'

pair
explains "a run that holds does not speak of the safeguards of locks"
says_not safe-clock
says_not drain-first

pair 'at 4500ms: crash a'
draws "leaders that follow each other do not overlap"
holds drawn/s.html '"from":0,"to":4500000000,"text":"a leads in term 1"'
holds_not drawn/s.svg 'at once'

story 'a:' '  repeat:' '    send b "ping"' '    receive "pong"' 'b:' '  repeat:' '    receive "ping"' '    send a "pong"'
draws "an endless exchange is folded"
holds drawn/s.html '"text":"b repeats"'
holds_not drawn/s.svg 'a part of the run'

# counter N FAULT...: a sends a number every 100ms. b sleeps, and then leads when it takes number N.
counter() {
    number=$1
    shift
    story 'a:' '  lead' '  let n = 0' '  repeat every 100ms:' '    send b "count" n n' '    let n = n + 1' 'b:' \
        '  wait 2950ms' '  repeat:' '    receive as m' "    if m.n = $number: lead" '    wait 10ms' "$@"
}

counter 3
explains "a message that waited in the mailbox leads to its own send"
says 'it was sent at 0.300s, with n=3'
counter 30
explains "so does one behind those that a full mailbox dropped"
says 'it was sent at 3.000s, with n=30'
counter 12 'at 550ms: crash b for 500ms'
explains "and one behind those that a crash took"
says 'it was sent at 1.200s, with n=12'
counter 3 'at 250ms: delay a -> b by 450ms'
explains "and one that was overtaken"
says 'it was sent at 0.300s, with n=3'

saver() {
    story 'a:' '  wait 1s' '  lead' '  wait 20s' 'b:' '  if my.x != 2: lead' '  resign' '  let my.x = 1' '  save my.x' \
        '  let my.x = 2' '  wait 20s' "$@"
}

saver 'at 2s: crash b for 1s'
explains "a restored variable leads to its save, and to the assignment that came too late"
says 'b saves to its disk   <- this survives the crash at 2.000s'
says 'it is 2; the crash at 2.000s loses this'
saver 'at 2s: crash b for 1s losing everything'
explains "a save does not survive the loss of its disk"
says 'the crash at 2.000s loses this'
holds_not out 'this survives'

conclude
