#!/bin/sh
# SPDX-License-Identifier: MIT
#
# lock_protocols_test.sh: the library's locks do what their real clients do, and the cures in systems/ survive a search.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/lock_protocols.stories"
for file in story-*.fence; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
    silent
done

for cure in redis-nx:cured redlock:compared shedlock:keyed dynamodb:fence-first client-go:cured; do
    check "no search breaks $cure" 0 fuzz -j 1 -n 300 --case "${cure#*:}" "$tree/scenarios/systems/${cure%:*}.fence"
done
conclude
