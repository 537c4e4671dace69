#!/bin/sh
# SPDX-License-Identifier: MIT
#
# redis_test.sh: tables in memory, and the protocols on Redis, obey durable-grant.
. sim/tests/outside.sh

awk '/^fencepost [12]/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/redis.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
    silent
done
check "the safeguard is the reason" 0 run --case synced story-2.fence
says "(durable-grant)"

sed 's/in memory/in ram/' story-1.fence >bad.fence
check "only memory can follow in" 2 run bad.fence
complains "expected 'memory'"

sed '/^at /d; /^\[/d; /decided-by/d; s/violates.*/holds/; s/ and single-holder//' story-2.fence >open.fence
cp open.fence pauses.fence
echo 'may crash redis-server up to 1s' >>open.fence
echo 'may pause w2 up to 1s' >>pauses.fence
check "a search finds the crash" 1 fuzz -j 1 -n 500 --case unsynced --find single-grant open.fence
check "a search that finds nothing names the safeguard" 0 fuzz --verbose -j 1 -n 200 --case synced open.fence
says "durable-grant was needed"
check "but not where nothing crashes" 0 fuzz -j 1 -n 200 --case synced pauses.fence
says_not "durable-grant"
printf 'fencepost 1\ncase c holds\nqueue q sidekiq fetch super\nnode w\nw:\n  claim q try as job\n  complete job\nmay pause w up to 1s\n' >idle.fence
check "nor where a claim finds no job" 0 fuzz --verbose -j 1 -n 20 idle.fence
says_not "durable-grant was"
check "gates finds what it prevents" 0 gates -j 1 -n 200 --seeds 1 -k 0 --case synced open.fence
if grep -q 'durable-grant  *needed' out; then good; else bad "durable-grant is not needed"; fi
conclude
