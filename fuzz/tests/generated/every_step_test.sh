#!/bin/sh
# SPDX-License-Identifier: MIT
#
# every_step_test.sh: the generator writes every step and every fault of the language. See every_step.py and
# every_fault.py.
# Slow: it compiles many designs.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/generated/generated.sh
. "$tree/fuzz/tests/generated/generated.sh"

# The rarest step is in about one natural design of 80.
generated every_step --family natural --count 1000
generated every_step --family small late-harm unlike-nodes probe cut-short faulty
generated every_fault
conclude
