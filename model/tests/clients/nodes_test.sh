#!/bin/sh
# SPDX-License-Identifier: MIT
#
# nodes_test.sh: lead, resign, send, receive, save and power-off of a node: stories, messages, and answers of `check`.
. sim/tests/outside.sh

awk '/^fencepost 2/ { close(file); file = "story-" ++n ".fence" } n { print >file }' \
    "$tree/model/tests/clients/nodes.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

programs() { printf 'fencepost 2\nnode main spare\nmain:\n  %b\nspare:\n  %b\n' "$1" "$2" >a.fence; }
while IFS='|' read -r main spare message; do
    programs "$main" "$spare"
    check "$main / $spare" 2 run a.fence
    cat err >>out
    says "$message"
done <<'END'
send spar "x"|receive|a.fence:4:8: error: unknown node 'spar'; did you mean 'spare'?
send spare "baet"|receive "beat"|4:14: error: no node receives "baet"; did you mean "beat"?
send spare "x"|wait 1s|add a 'receive' step for it
send spare "beat"|receive as m\n  if m.kind = "baet": stop|no node sends "baet"
send spare "x" term 1|receive as m\n  lead term m.trem|7:15: error: unknown field of a message 'trem'; did you mean 'term'?
send spare "x"|receive as m\n  send m.from "x"|in brackets, as in [m.from]
send spare "x" a 1 a 2|receive|appears twice
send spare "x" from 1|receive|every message has 'from' already
send "mail"|wait 1s|a side effect as 'effect "send mail"'
send ["nobody"] "x"|receive|not the name of a node with a program
lead term "one"|wait 1s|4:13: error: a term is a number
lead term my.term|let my.term = 1|the term is not a number
lead|lead term 2|the 'lead' in line 4 has no term
lead|acquire leadership|use 'lead' and 'resign'
resign|wait 1s|4:3: error: this node never leads, so 'resign' does nothing; add 'lead'
lead|resign|6:3: error: this node never leads
resign|lead|4:3: error: this node never leads
send disk "x"|receive\nstore disk|4:8: error: 'disk' is a store, and only nodes receive messages; use 'write'
send disk/data 1|receive\nstore disk|4:8: error: 'disk' is a store
send t "x"|receive\ntable t|'t' is a table, and only nodes receive messages; use 'insert'
send q "x"|receive\nqueue q sqs|'q' is a queue, and only nodes receive messages; use 'enqueue'
send l "x"|receive\nlock l etcd|'l' is a lock, and only nodes receive messages; use 'acquire'
save term|wait 1s|'save' takes 'my.' variables
END

for lead in 'main.other:\n  lead' 'main.other:\n  wait 1s\n  [one] lead' '[one] main.other:\n  lead'; do
    programs resign "wait 1s\ncase one\ncase two\n$lead"
    check "a node may resign if it leads in another thread or case" 0 run a.fence
done

for pair in 'lead\n  resign' 'send c "x"\n  receive "x" within 1s' 'receive "x" within 1s\n  send c "x"'; do
    programs 'lead\n  wait 1s' "wait 3s\n  lead\ncase one\ncase two\nnode c\nc:\n  wait 20s\n  [one] $pair"
    echo 'may pause main up to 5s' >>a.fence
    rm -rf found
    check "a finding may lose a step's counterpart with the other cases" 1 fuzz -j 1 a.fence --case two -o found
    check "and its file runs" 0 run found
done

programs 'lead term 1' 'wait 1s'
check "with one leader in all runs, nothing was tested" 4 check a.fence
says 'no two different nodes have led'
programs 'lead term 1\n  repeat every 500ms: send spare "beat" n 1' \
    'repeat:\n    receive "beat" within 2s\n    on timeout: break\n  let my.n = 2\n  save my.n\n  lead term my.n'
printf 'until 5s\nmay pause spare up to 1h\nmay pause main up to 5s\nat most 1 faults\n' >>a.fence
check "a long pause behind steady heartbeats is decided" 0 check a.fence --work 10%
says 'there can be an overlap'

for order in 'timers|2s|my.n > 0' 'messages|7s|my.n < 3'; do
    rest=${order#*|}
    programs "wait ${rest%|*}\n  repeat 3: send spare \"x\"" \
        "repeat 3:\n    receive\n    let my.n = my.n + 1\nspare.watchdog:\n  let my.n = 0\n  wait until 5s\n  expect ${rest#*|}"
    printf '%s\n' 'may pause spare' 'may not pause spare.main spare.watchdog' >>a.fence
    for command in 'check -j 1' 'fuzz -j 1' 'exhaust --faults 1'; do
        # shellcheck disable=SC2086 # a command and its options
        check "$command tries ${order%%|*} first" 1 $command a.fence
        says "after spare resumes: ${order%%|*} first"
    done
done
conclude
