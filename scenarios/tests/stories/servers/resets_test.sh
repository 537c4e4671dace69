#!/bin/sh
# SPDX-License-Identifier: MIT
#
# resets_test.sh: resets, timeouts of side effects and lost memory are played, found, explained and warned of.
# Slow: it plays many stories.
# shellcheck source=sim/tests/outside.sh
. sim/tests/outside.sh

awk '/^fencepost 2/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/servers/resets.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

designs=$tree/reports/tests/check/verdicts
cp "$designs/connection-reset.fence" reset.fence
{ cat "$designs/call-timeout-retry.fence" && echo 'may timeout shop'; } >timeout.fence
cp "$designs/in-memory-counter.fence" memory.fence
while IFS='|' read -r design line story pin; do
    for command in fuzz exhaust; do
        check "$command finds the $design" 1 "$command" "$design.fence" --find right-result -o "$command-$design.fence"
        holds "$command-$design.fence" "$line"
        check "what $command found replays" 0 run "$command-$design.fence"
    done
    check "the $design is explained" 0 explain -v "fuzz-$design.fence"
    says "$story"
    check "the $design is drawn" 0 report "fuzz-$design.fence" -o "page-$design"
    cat "page-$design"/*.svg >drawn
    holds drawn "$pin"
done <<'END'
reset|: reset a - postgres|connection a - postgres was reset|connection reset
timeout|before shop effects: timeout shop after effect|side effect of shop happened but timed out|no answer
memory|losing memory|with durable-grant|data lost
END

{ grep -v '^may' reset.fence && echo 'server postgres keepalive 10s'; } >default.fence
check_long "a design with a connection is reset by default" 1 check default.fence -j 1
if grep -q 'a connection is reset  *LOST' out; then good; else bad "the row has no harm"; fi
says_not "a side effect times out"

check "the fix for lost memory is to save it" 1 check memory.fence -j 1
says "with durable-grant"
{ cat memory.fence && echo 'case saved with durable-grant'; } >saved.fence
check "a table that is saved loses nothing" 0 exhaust saved.fence --faults 1 --find right-result
{ cat saved.fence && echo 'case unsaid'; } >both.fence
check "a case does not get the answer of one that differs only in naming durable-grant" 1 check both.fence -j 1
if grep -q 'a server restarts .* safe  *[A-Z]' out; then good; else bad "the two cases have one answer"; fi
check "a plain crash keeps the rows, with a warning" 0 run memory.fence --only 'at 1s: crash cache for 1s'
complains "'ids' keeps its rows in this crash"
check "a table that is saved needs no warning" 0 run saved.fence --only 'at 1s: crash cache for 1s'
silent

printf 'fencepost 2\nstore db\nnode shop b\nshop, b:\n  write db 1\n  effect "mail"\n' >plain.fence
while IFS='|' read -r status line message; do
    { cat plain.fence && echo "$line"; } >slip.fence
    check "a slip: $line" "$status" run slip.fence
    complains "slip.fence:7:"
    complains "$message"
done <<'END'
2|at 1s: reset shop|expected '-' and the other end of the connection
2|may reset shop -> db|expected '-' and the other end of the connection
2|at 1s: rest shop - db|did you mean 'reset'
2|at 1s: timeout shop|expected 'before effect' or 'after effect'
2|at 1s: timeout shop after 5s|expected 'effect'
2|may timeout shopp|did you mean 'shop'
2|at 1s: crash db losing memry|did you mean 'memory'
0|at 1s: reset shop - b|this fault does nothing
0|may timeout|only where its program handles that
END

check "a line of --only gets the warning of a file's line" 0 run plain.fence --only 'at 0s: cut shop - b'
complains "warning: --only 'at 0s: cut shop - b': no message goes this way"
echo 'at 1s: pause b for 1s' >>plain.fence
check "so does a line of --fault" 0 run plain.fence --fault '7=at 0s: cut shop - b'
complains "warning: --fault 7: no message goes this way"
conclude
