#!/bin/sh
# SPDX-License-Identifier: MIT
#
# excuses_test.sh: each row of model/plan/excuse.h lets a correct design pass, and does not let its broken twin pass.
# excuses/NAME.fence is the design. Its `# twin:` line is a sed script that edits one line. A `# command:` line replaces `check`.
. sim/tests/outside.sh

rows=$(sed -n 's/^ *X(EXCUSE_[A-Z_]*, "\([a-z-]*\)".*/\1/p' "$tree/model/plan/excuse.h")
name='the table has as many rows as there are designs'
set -- "$tree"/reports/tests/check/excuses/*.fence
if [ "$(echo "$rows" | wc -l)" -eq $# ]; then good; else bad "the rows are: $rows"; fi

for row in $rows; do
    design=$tree/reports/tests/check/excuses/$row.fence
    command=$(sed -n 's/^# command: //p' "$design")
    # shellcheck disable=SC2086 # a command with its options
    set -- ${command:-check} -j 1 --json

    status=$(sed -n 's/^# status: //p' "$design") twin_status=$(sed -n 's/^# status of the twin: //p' "$design")
    check "a correct design does no harm by the excuse $row" "${status:-0}" "$@" "$design"
    if grep -q "\"excuses\":\[[^]]*\"$row\"" out; then good; else bad "it does not need that excuse"; fi

    sed "$(sed -n 's/^# twin: //p' "$design")" "$design" | grep -v '^#' >twin.fence
    name="the twin for $row differs in one line"
    if [ "$(grep -v '^#' "$design" | diff - twin.fence | grep -c '^<')" -eq 1 ]; then good; else bad "it does not"; fi
    check "the twin for $row fails" "${twin_status:-1}" "$@" twin.fence
    [ -z "$twin_status" ] || says '"result":"half-done"'
done

printf '%s\n' 'fencepost 2' 'queue jobs lease 30s' '  job "top-up"' 'store bank balance 100' 'node w' 'w:' \
    '  claim jobs as job' '  read bank/balance as b' '  write bank/balance b + 10' '  complete job' >twice.fence
check "a job does not merely wait if the next worker would repeat its work" 4 run twice.fence --json \
    --only 'before w completes: drop w -> jobs'
says '"severity":"half-done","excuses":[]'

check "a worker does not ask in vain while the one who gives jobs back is down" 0 run --json \
    "$tree/reports/tests/check/verdicts/row-note-of-a-reaper.fence" \
    --only 'at 2ms: crash r; before jobs grants a: cut a - jobs for 5s'
says '"severity":"none","excuses":["outage"]'
conclude
