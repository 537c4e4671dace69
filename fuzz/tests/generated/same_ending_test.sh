#!/bin/sh
# SPDX-License-Identifier: MIT
#
# same_ending_test.sh: a design with a plain SAFE ends as without faults, after any single fault. See same_ending.py.
# Slow: it checks each design, and then plays its faults one by one.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/generated/generated.sh
. "$tree/fuzz/tests/generated/generated.sh"

if samples; then
    generated same_ending --count 12
else
    generated same_ending
fi
conclude
