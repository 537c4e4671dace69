#!/bin/sh
# SPDX-License-Identifier: MIT
#
# symmetry_test.sh: nodes count as alike only if nothing in the compiled case tells them apart.
. sim/tests/outside.sh

cat >canary.fence <<'END'
fencepost 2
param canary = "nobody"
lock m central ttl 10s
store db n 0
node a b
a, b:
  acquire m
  read db/n as n
  if me = canary:
    expect n = 1
  write db/n 1
  release m
may duplicate
END

check "a value of --set can name a node for check" 1 check -j 1 canary.fence --set 'canary="b"'
says 'NOT SAFE: a run with no fault at all'
check "so can a value of --vary" 1 check -j 1 canary.fence --vary 'canary="nobody","b"'
says 'canary "b":      NOT SAFE'
check "and for fuzz" 1 fuzz -j 1 -n 2000 canary.fence --set 'canary="b"'
complains 'with no fault'

check "fuzz varies the order of nodes that compare their names" 1 fuzz -j 1 -n 5000 \
    "$tree/reports/tests/check/verdicts/ranked-nodes-are-alike.fence"
complains 'SPLIT-BRAIN'

# alike NAME GROUPS LINE...: with these further lines, exhaust calls these groups of nodes alike.
alike() {
    about=$1 groups=$2
    shift 2
    printf '%s\n' 'fencepost 2' 'lock l central ttl 10s' 'store db' 'node a b' 'a, b:' \
        '  acquire l' '  write db/x 1' "$@" >pair.fence
    check "$about" 0 exhaust --faults 0 --json pair.fence
    says "\"alike\":$groups,"
}
alike "two nodes with one program are alike" '[["a","b"]]'
alike "but not if a fault names one" '[]' 'may crash a'
alike "or a step" '[]' '  if me = "b": work 1s'
alike "or a link" '[]' 'net a - db delay 5ms'
conclude
