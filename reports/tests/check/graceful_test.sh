#!/bin/sh
# SPDX-License-Identifier: MIT
#
# graceful_test.sh: deployments and exceptions are ordinary faults for `check`, `fuzz`, `explain` and `coverage`.
# The answers for the designs in graceful/ are model-labelled.
# Slow: it checks seven designs and their fixes.
# shellcheck source=sim/tests/outside.sh
. sim/tests/outside.sh
cp "$tree"/reports/tests/check/graceful/*.fence .

while IFS='|' read -r design harm cause; do
    check "check of $design" 1 check "$design.fence" -j 1
    says "the design 'today', $harm"
    says "SAFE under single faults"
    check "fuzz finds the bug of $design" 1 fuzz "$design.fence" --case today --find harm -n 2000 -o "$design.found.fence"
    complains "with 1 fault"
    check "the finding of $design replays" 0 run "$design.found.fence"
    says "as expected"
    check "explain shows the cause in $design" 0 explain "$design.found.fence"
    says "$cause"
done <<'END'
unlock-in-hook|one deployment can lose an update|leader releases the lock of
fetch-under-way|one deployment can lose a job|has shut down
cancelled-job-is-acked|one deployment can lead to a wrong result|as done (token 1)   <- the violation
heartbeat-stops-first|one deployment can repeat a side effect|.beat stops
ack-in-finally|one exception in a job can lead to a wrong result|as done (token 1)   <- the violation
unlock-skipped|one exception in a job can break the rule|throws an exception
END

row() { grep -c "^  $1  " out; }

check "an \`on failure\` that can catch an exception makes a search try one" 1 check work-never-throws.fence
says "One exception in a job can break"
{ cat work-never-throws.fence && echo 'may not throw'; } >refused.fence
check "with \`may not throw\`, and no handler for SIGTERM, neither fault is tried" 0 check refused.fence -v
if [ "$(row 'a deployment')" = 0 ] && ! grep -q '^  work throws an exception  .*safe' out; then good; else bad "has their rows"; fi
sed 's/^    on failure:$/    on exception:/' work-never-throws.fence >handled.fence
check "an \`on exception\` alone makes a search try it" 1 check handled.fence
says "One exception in a job can break"

printf 'fencepost 2\nnode a b\na:\n  work 1s\n  on sigterm: go on\nb:\n  effect "x"\n  work 1s\nmay not crash\n' >one.fence
echo 'always: expect effect "x" at most once' >>one.fence
check "unasked, a node without a handler is not deployed" 4 check one.fence
says "such as b, were not deployed"
says "had 30s from"
echo 'may also deploy b' >>one.fence
check "a line can ask for that" 1 check one.fence
says "One deployment"

cat >dead.fence <<'END'
fencepost 2
queue jobs lease 30s attempts 1
  job "a" "b"
node w1 w2
w1, w2:
  claim jobs as job
  work 5s
  on exception:
    fail job
    stop
  effect "mail" key job
  complete job
END
check "a job that throws until it is dead is named" 0 explain dead.fence --only 'at 0s: throw w2'
says '"b" ended as dead'
check "run asks about its missing mail" 4 run dead.fence --only 'at 0s: throw w2'
says 'job "b" dead'
check "a throw that comes too late gets a note" 0 run dead.fence --only 'at 3s: throw w2' --only 'at 6s: throw w1'
says "did nothing, because the node had no"
printf 'w1.hook:\n  on sigterm: fail job\n' >>dead.fence
check "a hook cannot end the job of another thread" 2 run dead.fence
complains "only the thread that claims a job can end it"

check "coverage has the outcomes of SIGTERM" 0 coverage cancelled-job-is-acked.fence --case today -o cancelled -v
says "is interrupted by SIGTERM"
says "when a node is deployed"
check "coverage has the outcome of an exception" 0 coverage ack-in-finally.fence --case today -o threw -v
says "throws an exception"

check "the picture shows the signal, the grace period and the kill" 0 \
    report "$tree/scenarios/start/deployment.fence" --case today -o picture
for words in SIGTERM "grace period 30s" killed; do holds picture/deployment.svg "$words"; done

check "a search finds the two leaders of a cluster that grows at once" 1 \
    fuzz "$tree/scenarios/traps/growing-cluster.fence" --case at-once --find split-brain --rediscover all
complains "both led in term"
conclude
