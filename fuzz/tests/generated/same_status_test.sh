#!/bin/sh
# SPDX-License-Identifier: MIT
#
# same_status_test.sh: what one command fails for or asks about, no other command passes. See same_status.py.
# Slow: it searches each design three times.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/generated/generated.sh
. "$tree/fuzz/tests/generated/generated.sh"

if samples; then
    generated same_status --count 12
else
    generated same_status --family small --count 200
    generated same_status --family small-jobs
fi
conclude
