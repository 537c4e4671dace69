#!/bin/sh
# SPDX-License-Identifier: MIT
#
# protocols_test.sh: protocol files, `use` and the library, through the commands.
. sim/tests/outside.sh

check "the library is listed" 0 list protocols
says "visibility DURATION = 30s"
for file in "$tree"/scenarios/protocols/*.fence; do
    protocol=$(basename "$file" .fence)
    check "$protocol has no errors" 0 run "$file"
    says "NAME $protocol: "
    check "$protocol is built in" 0 list "$protocol"
    grep -v "^# No test compares this protocol" out >listed
    same listed "$file"
    grep -q "^# Agrees with: " "$file" || says "It was only read from its sources."
done

mkdir own away
sed -n '/^    fencepost 2/,/^[^ ]/s/^    //p' "$tree/scenarios/manual/systems.md" >own/mine.fence
cat >own/story.fence <<'END'
fencepost 1
scenario "The protocol of the manual"
use "mine.fence"
case plain holds
case blind without lease-check stop-on-loss holds
lock leader one-row ttl 10s
  [blind] renewal blind
store db
for w in w1 w2:
  node w
  at end: expect w acquires leader
w1, w2:
  acquire leader
  keep leader
  work 12s
  write db me
  release leader
at end: expect leader.keys/lock.owner = none
END
check "a walk skips protocols" 0 run own
says "1 scenario, 2 cases: all as expected"
silent
check "the printer keeps the written form" 0 run --format fence own/story.fence
same out own/story.fence
check "and prints a protocol" 0 run --format fence own/mine.fence
same out own/mine.fence
check "a protocol cannot be traced" 2 trace own/mine.fence
complains "this is a protocol, not a scenario"

check "a search breaks the lock" 1 fuzz --case blind --output away/found.fence own/story.fence
holds away/found.fence "lock leader one-row ttl 10s"
holds away/found.fence "[renewal = checked] where owner = id"
check "the finding runs in another folder" 0 run away/found.fence
check "and can be shrunk" 0 shrink away/found.fence

"$fencepost" fuzz --case plain --schedules 20 --state saved own/story.fence >out 2>err
cp own/mine.fence good.fence
change() { sed "$1" good.fence >own/mine.fence; }
change 's/now + ttl/now + ttl + 1s/'
check "a saved search notices a changed protocol" 2 fuzz --case plain --schedules 40 --state saved own/story.fence
complains "saved search"

change 's/where owner = id$/where ownr = id/'
check "an error names both lines" 2 run own/story.fence
complains "own/story.fence:6:13: error: unknown value 'ownr'; did you mean 'owner'? (in mine.fence:13)"
check "the protocol alone names its own line" 2 run own/mine.fence
complains "own/mine.fence:13:33: error: unknown value 'ownr'"
change 's/hold for ttl/hold for ttl \/ (id - id)/; s/= unique/= 1/'
check "so does an error of a run" 2 run own/story.fence
says "own/story.fence:6: error: "
says "(in mine.fence:10)"
change '1a\
use "mine.fence"'
check "a file that uses itself" 2 run own/story.fence
complains "story.fence:3:5: error: a protocol file cannot use itself or another file (in mine.fence:2)"
rm own/mine.fence
check "a file that is not there" 2 run own/story.fence
complains "story.fence:3:5: error: cannot use this file: no such file"

cat >loop.fence <<'END'
fencepost 1
case c without store-token lease-check violates no-stale-write
lock l central ttl 10s
store db
node w1 w2 w3
w1, w2:
  acquire l
  work 2s
  write db me
for w in w3 w1:
  after w works: pause w for 20s
END
check "a fault below a for is explained" 0 explain -v loop.fence
says "Line 11 (after w works: pause w for 20s) was needed"
check "and can be replaced" 1 run --fault '11=after w works: pause w for 1s' loop.fence
check "and shrunk" 0 shrink --output small.fence loop.fence
check "to a file that runs" 0 run small.fence
check "a search finds the pause of SQS again" 1 fuzz --case paused --rediscover kinds --output again.fence "$tree/scenarios/systems/sqs.fence"
check "and its file runs" 0 run again.fence
for lock in advisory client-go consul dynamodb redis-nx redlock shedlock zookeeper; do
    check "without a fault, $lock has one holder at a time" 0 run -v -w --case calm "$tree/scenarios/systems/$lock.fence"
    says_not single-holder
done
conclude
