#!/bin/sh
# SPDX-License-Identifier: MIT
#
# saved_fixes_test.sh: a textbook mistake gets the textbook's fix or advice, and each saved fix does what was claimed.
# See saved_fixes.py.
# Slow: it works out the tables of many designs, and of their fixes.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

if samples; then property saved_fixes 2; else property saved_fixes 1000; fi
conclude
