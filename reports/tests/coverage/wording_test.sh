#!/bin/sh
# SPDX-License-Identifier: MIT
#
# wording_test.sh: `coverage` names what happened, and gives only advice that can help.
. sim/tests/outside.sh

cover() {
    printf '%s\n' 'fencepost 2' 'queue q lease 9s' '  job "1"' 'node a b' 'a, b:' '  claim q within 20s as j' \
        '  on timeout: stop' '  keep j' '  effect "mail" key j' '  complete j' 'may crash' "$2" >design.fence
    check "$1" 0 coverage design.fence -j 1 --work 1% -v
}

cover "a claim on an empty queue times out, and a repeat names its rule" ''
says '[x] times out'
says 'HARM: it can violate effect-once'
cover "a fault after the last step needs an earlier moment" 'test at 1h: crash a'
says 'after all programs have ended'
cover "a permanent crash cannot be longer" 'test at 5s: crash a'
says 'Try another'
says_not 'longer'
cover "a pause can be longer" 'test at 5s: pause a for 1s'
says 'longer'
sed 's/q lease/q skip-locked lease/' design.fence >table.fence
check "a claim from a table times out too" 0 coverage table.fence -j 1 --work 1% -v
says '[x] times out'
echo '  test at 1s: crash b' >>design.fence
check "a test that is indented below another is not ignored" 2 coverage design.fence -j 1 --work 1%
complains 'design.fence:13:3: error:'
complains 'remove its indent'
conclude
