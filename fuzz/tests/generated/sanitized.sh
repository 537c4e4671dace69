#!/bin/sh
# SPDX-License-Identifier: MIT
#
# sanitized.sh: no_crash.py for a build with sanitizers, in which a command takes about ten times as long.
# `make test PART=sanitized` runs it.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/generated/generated.sh
. "$tree/fuzz/tests/generated/generated.sh"

if samples; then
    generated no_crash --family cut-short --part exhaust
    generated no_crash --family faulty --count 3 --part own-faults exhaust
else
    export FENCEPOST_CPU_LIMIT=900
    generated no_crash --family probe cut-short
    generated no_crash --family faulty --count 20
fi
conclude
