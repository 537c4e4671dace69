#!/bin/sh
# SPDX-License-Identifier: MIT
#
# replayed_claims_test.sh: what an answer claims is true when it is replayed, and an explanation has no gaps.
# See claims.py and gaps.py.
# Slow: it searches and explains many files.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

if samples; then property claims 2; else property claims 40; fi
if samples; then property gaps 20; else property gaps 1000; fi
conclude
