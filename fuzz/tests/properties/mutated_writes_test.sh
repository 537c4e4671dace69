#!/bin/sh
# SPDX-License-Identifier: MIT
#
# mutated_writes_test.sh: no doubled or dropped write passes, whatever kind of data it is. See mutated_writes.py.
# Slow: it checks about fifty small designs.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/properties/properties.sh
. "$tree/fuzz/tests/properties/properties.sh"

property mutated_writes 1
conclude
