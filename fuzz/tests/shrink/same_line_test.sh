#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A shrunk run breaks the same line, although fewer faults would break another line of its rule.
# shellcheck source=/dev/null
. sim/tests/outside.sh

cat >design <<'END'
fencepost 2
node a b
may drop
before a sends b #1: drop a -> b
before a sends b #2: drop a -> b
a:
  repeat 3: send b "beat"
b:
  let lost = 0
  repeat 3:
    receive "beat" within 1s
    on timeout: let lost = lost + 1
  let my.lost = lost
END
for form in '|always: expect b.my.lost' 'rule r "r"|  always: expect b.my.lost' '|at end: expect b.my.lost' '|  expect lost'; do
    for seed in '' 'seed 1'; do
        { cat design && printf '%s\n' "${form%|*}" "${form#*|} != 2" "${form#*|} != 1" "$seed"; } >a.fence
        check "shrinks: $form $seed" 0 shrink a.fence
        if [ "$(grep -c '^[^#]*: drop ' out)" = 2 ]; then good; else bad "it needs both drops"; fi
    done
done
{ sed '/^before/d; s/^may drop/& a -> b/; s/repeat 3:$/repeat 6:/' design &&
    printf '%s\n' '  expect lost != 1' '  expect lost != 4' 'node c' 'c:' '  repeat 3: send b "beat"'; } >a.fence
check "a program stays if another line would break without it" 1 fuzz -j 1 -n 200 a.fence
complains 'lost != 1'
conclude
