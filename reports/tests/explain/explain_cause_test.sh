#!/bin/sh
# SPDX-License-Identifier: MIT
#
# explain_cause_test.sh: `explain` names the decisive step, and claims no pattern that the run lacks.
starters=$PWD/scenarios/start
. sim/tests/outside.sh

story() { printf '%s\n' 'fencepost 2' 'node a b v' 'until 12s' "$@" >s.fence; }

# cause NAME KIND [FILE]: the kind `none` means that there is no decisive step. Sentences are on one line in JSON.
cause() {
    check "$1" 0 explain --json "${3:-s.fence}"
    if [ "$2" = none ]; then says_not '"cause":{'; else says "\"cause\":{\"kind\":\"$2\""; fi
}

# voter LINE...: a and b each ask v, and decide if it says yes.
voter() {
    story 'a:' '  send v "ask"' '  repeat 1: receive "yes"' '  decide me' \
        'b:' '  wait 3s' '  send v "ask"' '  repeat 1: receive "yes"' '  decide me' \
        'v:' '  repeat:' '    receive "ask" as m' "$@"
}
once='    if my.voted != none: continue'
notes='    let my.voted = m.from'
answers='    send [m.from] "yes"'

voter "$once" "$notes" "$answers" 'at 1s: crash v for 1s'
cause "a crash loses what a node has told another" "lost state"
says 'Its crash at 1.000s lost my.voted = a, which line 17 had set and no'
check "the text has it, and marks its line" 0 explain --commands s.fence
says 'v sent "yes" to b at 3.001s, although it had sent "yes" to a at 0.001s'
says 'v sends "yes" to b   <- the deciding step'

voter "$once" "$notes" '    save my.voted' "$answers" 'at 1s: crash v for 1s losing everything'
cause "a saved value is lost with its disk" "lost state"
says 'together with its disk'

voter "$notes" '    save my.voted' '    if my.voted != none: send [m.from] "yes"' 'at 1s: crash v for 1s'
cause "a saved value is not lost" "answered both"
says 'In between, at 1.000s, v crashed'

story 'a:' '  decide me' 'b:' '  receive "go"' '  decide me' 'v:' '  wait 1s' '  if my.x = none: let my.x = 1' \
    '  wait 2s' '  send b "go"' 'at 2s: crash v for 1s'
cause "a lost value that nobody has heard of is no cause" none

voter '    [once] if my.voted != none: continue' "$notes" "$answers" 'safeguard once "a voter answers once"'
printf '%s\n' 'case c without once violates agreement' >>s.fence
cause "a safeguard that cures the run is named with its line" "answered both"
says 'The step of v at 3.001s is the first that changes with the safeguard once, and then the run holds'
says '"gate":"once","line":16'

voter '    [slow] wait 1ms' "$answers" 'safeguard slow "a voter waits"' 'case c without slow violates agreement'
cause "one that does not cure it is not" "answered both"
says_not 'first that changes'

# counter LINE...: a asks v in rounds 1 and 2, and decides when it has counted two answers.
counter() {
    story 'b:' '  decide me' 'v:' '  repeat:' '    receive "ask" as m' '    send a "yes" round m.round' \
        'a:' '  let n = 0' "$@"
}
counts() { counter "$@" '  repeat:' '    receive "yes" as m' '    if m.round > 0: let n = n + 1' '    if n = 2: decide me'; }

counts '  send v "ask" round 1' '  send v "ask" round 2'
cause "an answer to an earlier request is stale" stale
says 'has an old round'
counts '  send v "ask" round 1'
printf '%s\n' 'at 0s: duplicate v -> a after 10ms' >>s.fence
cause "a duplicate is counted twice, and is not stale" twice
says 'So it counted v twice: the network had duplicated the message'
counts '  send v "ask" round 1' '  send v "ask" round 1'
cause "a second answer is no duplicate" twice
says_not 'the network had duplicated'

# register FIRST SECOND: v copies two numbers, and decides the last.
register() {
    story 'a:' '  decide 0' 'b:' "  send v \"put\" n $1" "  send v \"put\" n $2" 'v:' '  repeat 2:' \
        '    receive "put" as m' '    let my.n = m.n' '    wait 1s' '  decide my.n'
}
register 2 1
cause "a message makes a variable go back" "went back"
says 'That made my.n go back from 2 to 1'
register 1 2
check "one that grows is not blamed" 0 explain --json s.fence
says_not 'go back'

# spare FAULT: b leads when the beats of a stop.
spare() {
    story 'a:' '  lead' '  repeat every 1s: send b "beat"' 'v:' '  wait 1s' 'b:' '  repeat:' \
        '    receive "beat" within 3s' '    on timeout: break' '  lead' '  wait 20s' "$@"
}
spare 'at 2500ms: cut a - b'
cause "a node leads because of a timeout" timeout
says 'although a had begun to lead at 0.000s and still led'
spare 'at 2500ms: crash a'
cause "a run that holds has no decisive step" none

cause "two halves share no node" quorums "$starters/election.fence:half"
says 'No node is on both sides'
cause "two majorities share one" quorums "$starters/raft.fence:today"
says 'n2 is on both sides'
cause "of two crashes, the one after an answer counts" "lost state" "$starters/paxos.fence:today"
says 'Its crash at 0.751s lost my.promised = 3'
cause "a step that only a safeguard shows" safeguard "$starters/raft.fence:any-log"
says '"gate":"compare-logs"'
cause "a late write has no pattern" none "$starters/heartbeat.fence:stonith"

conclude
