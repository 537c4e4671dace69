#!/bin/sh
# SPDX-License-Identifier: MIT
#
# recorded_test.sh: the model gives the answers that a real PostgreSQL gave in recorded.stories, and at the same times.
. sim/tests/outside.sh

awk '/^fencepost 1/ { close(file); file = ++n ".fence" } n { print >file }' "$tree/model/conformance/recorded.stories"
for file in *.fence; do
    check "$(grep '^scenario' "$file")" 0 run --quiet "$file"
done
conclude
