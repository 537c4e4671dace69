#!/bin/sh
# SPDX-License-Identifier: MIT
#
# lock_protocols_test.sh: the library's locks do what their real clients do.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/lock_protocols.stories"
for file in story-*.fence; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
    silent
done
conclude
