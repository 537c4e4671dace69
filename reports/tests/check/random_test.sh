#!/bin/sh
# SPDX-License-Identifier: MIT
#
# random_test.sh: no cell is safe where a plain run with one random fault has a wrong result, and each finding replays.
# Nightly: it checks many random designs.
. sim/tests/outside.sh

name="the table of random designs agrees with their runs"
command -v python3 >/dev/null || {
    skip "python3 is missing"
    conclude
    exit
}
designs=120
if samples; then designs=24; fi
if python3 -B "$tree/reports/tests/check/random_designs.py" "$fencepost" 1 $designs >out 2>err; then good; else bad "it stopped"; fi
prints_nothing
name="there were wrong results, half-done work, and runs in safe cells"
if awk '$4 < 3 || $6 < 10 || $8 < 200 { exit 1 }' err; then good; else bad "too few"; fi
name="check reports each stated requirement that a run with one fault breaks"
if python3 -B "$tree/reports/tests/check/random_requirements.py" "$fencepost" 1 $designs >out 2>err; then good; else bad "it stopped"; fi
prints_nothing
name="some requirements held, and some broke"
if awk '$2 < 5 || $4 < 20 { exit 1 }' err; then good; else bad "too few"; fi
name="a write or side effect that goes missing under a fault is noticed, or was named as unjudged"
if python3 -B "$tree/reports/tests/check/random_unjudged.py" "$fencepost" 1 $((2 * designs)) >out 2>err; then good; else bad "it stopped"; fi
prints_nothing
name="some were noticed, some named, and some shown in an ending"
if awk '$2 < 10 || $4 < 10 || $6 < 5 { exit 1 }' err; then good; else bad "too few"; fi
conclude
