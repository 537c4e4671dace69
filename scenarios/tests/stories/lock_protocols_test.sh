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

# Faults last for hours here, because the keepalive does. The limit counts events, and not time.
for kind in 'pause postgres' 'crash postgres' 'cut postgres -> b' delay suspend; do
    printf 'fencepost 2\nlock l advisory\nnode a b\na, b:\n  acquire l\n  work 10s\n  release l\nmay %s\n' "$kind" >search.fence
    check "a search of an advisory lock is short: $kind" 0 exhaust -k 1 --steps 2 --find no-lost-update search.fence
done
conclude
