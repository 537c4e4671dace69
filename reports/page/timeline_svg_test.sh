#!/bin/sh
# SPDX-License-Identifier: MIT
#
# timeline_svg_test.sh: the picture that `fencepost report` writes beside each page.
. sim/tests/outside.sh
story=$tree/scenarios/start/redis-lock.fence

check "scenarios/manual/timeline.svg is current (make bless renews it)" 0 report -o today --case today "$story"
same today/redis-lock.svg "$tree/scenarios/manual/timeline.svg"
holds today/redis-lock.svg '>violates no-stale-write<'
holds today/redis-lock.svg '>still thinks so, wrongly<'
holds_not today/redis-lock.svg '<script'
holds_not today/redis-lock.svg '>redis.keys<'
for fault in restarted jumped unanswered; do
    check "a protocol's table is drawn if a fault hits it" 0 report -o $fault --case $fault "$tree/scenarios/systems/redis-nx.fence"
    holds $fault/redis-nx.svg '>leader.keys<'
done

check "--case chooses the run" 0 report -o fenced --case fenced "$story"
holds fenced/redis-lock.svg '<title>Case fenced: holds.</title>'
holds_not fenced/redis-lock.svg 'class="alarm"'

cat >long.fence <<'END'
fencepost 1
scenario "Long"
case safe holds
case open without store-token violates no-stale-write
store s
node w
w:
  repeat 200:
    write s "<&>" token 2
  wait 10s
  write s 1 token 1
END
check "the picture shows the first case that fails, and the part around its failure" 0 report -o long long.fence
holds long/long.svg '<circle class="alarm"'
holds long/long.svg 'This is a part of the run.'
holds long/long.svg '&lt;&amp;&gt;'

conclude
