#!/bin/sh
# SPDX-License-Identifier: MIT
#
# no_crash_test.sh: no command crashes on a generated design, and each finding replays. See no_crash.py.
# Slow: it gives each design to many commands.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/generated/generated.sh
. "$tree/fuzz/tests/generated/generated.sh"

if samples; then
    generated no_crash --count 20
    generated no_crash --family probe --part own-faults coverage
else
    generated no_crash --count 150
    generated no_crash --family late-harm --count 22
    generated no_crash --family probe --count 364 # each form at each moment
    generated no_crash --family cut-short faulty
fi
# glibc then fills new and freed memory, so that a program that relies on it crashes. Most commands get far slower.
export MALLOC_PERTURB_=165
generated no_crash --family cut-short --part exhaust
conclude
