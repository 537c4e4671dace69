#!/bin/sh
# SPDX-License-Identifier: MIT
#
# masking_test.sh: no unrelated edit turns an unsafe design into a plain SAFE. See masking.py.
# Slow: it checks each design in six forms.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

if samples; then property masking 6; else property masking 42; fi
conclude
