#!/bin/sh
# SPDX-License-Identifier: MIT
#
# questions_test.sh: one edit with the lines that `check` offers settles all questions of a design: see questions.py.
# Slow: it checks each design several times.
designs=reports/tests/check/verdicts
set -- transfer-with-a-wait dual-write uncompared-refund if-gives-up
[ -n "${FENCEPOST_SHALLOW:-}" ] || set -- "$@" alarm-one-mirror-is-enough refund-creates-money open-job-hides-half-transfer \
    holder-dies-before-five-steps dead-server-hides-half-transfer
for name; do
    set -- "$@" "$designs/$name.fence"
    shift
done
python3 reports/tests/check/questions.py "${FENCEPOST:-build/fencepost}" "$@"
