#!/bin/sh
# SPDX-License-Identifier: MIT
#
# same_answers_test.sh: a search gives the same answer with and without its shortcuts. See same_answers.py.
# Slow: it searches each design at least four times.
. sim/tests/outside.sh
# shellcheck source=fuzz/tests/generated/generated.sh
. "$tree/fuzz/tests/generated/generated.sh"

if samples; then
    generated same_answers --family small unlike-nodes
    generated same_answers --family late-harm --count 22
else
    generated same_answers --family small --count 300
    generated same_answers --family late-harm unlike-nodes --count 200
fi
conclude
