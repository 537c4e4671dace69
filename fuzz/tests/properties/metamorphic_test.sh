#!/bin/sh
# SPDX-License-Identifier: MIT
#
# metamorphic_test.sh: the verdict of `check` stays the same if a design is renamed or reordered. See metamorphic.py.
# Slow: it checks each design in four forms.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

if samples; then property metamorphic 2; else property metamorphic 40; fi
conclude
