#!/bin/sh
# SPDX-License-Identifier: MIT
#
# deployments_test.sh: `deploy` and `throw` follow the rules of the reference, and a slip gets the way out.
# shellcheck source=sim/tests/outside.sh
. sim/tests/outside.sh

awk '/^fencepost 2/ { close(file); file = "story-" ++n ".fence" } n { print >file }' \
    "$tree/scenarios/tests/stories/deployments.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

while IFS='|' read -r status line message; do
    printf 'fencepost 2\nstore db\nnode a b\na: work 1s\nb:\n  write db/x 1\n%b\n' "$line" >slip.fence
    check "a slip: $line" "$status" run slip.fence
    complains "slip.fence:7:"
    complains "$message"
done <<'END'
2|at 1s: deploy db|only for a node with a program
2|at 1s: throw db|only for a node with a program
2|may deploy db|only for a node with a program
2|at 1s: deploy a for 5s|write it as in within 30s
2|may deploy up to 5s|write it as in within 30s
2|at 1s: deploy a within 0s|longer than 0s
2|may not deploy within 5s|takes no 'within'
2|at 1s: throw a b|is for one node
2|at 1s: sigterm a|did you mean 'deploy'?
2|  on sigtrem: stop|did you mean 'sigterm'?
2|  raise sigterm|only a deployment sends SIGTERM
0|  on exception: stop|only a 'work' step throws an exception
0|at 0s: throw b|this fault does nothing
END

printf 'fencepost 2\nnode a b\na, b: work 9s\na.hook:\n  on sigterm: go on\nat 1s: deploy a b within 2s\n' >ends.fence
check "the trace tells a clean exit from a kill, and calls neither a crash" 0 trace ends.fence
says "1.000s  b has shut down, and is down for 1s"
says "3.000s  a is killed, and is down for 1s"
says_not crash
conclude
