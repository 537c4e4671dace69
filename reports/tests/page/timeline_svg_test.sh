#!/bin/sh
# SPDX-License-Identifier: MIT
#
# timeline_svg_test.sh: the picture that `fencepost report` writes beside each page.
. sim/tests/outside.sh
story=$tree/scenarios/start/redis-lock.fence

# shellcheck disable=SC2016 # the backticks are Markdown
sed -n '/^```fence lock.fence/,/^```$/p' "$tree"/README.md | grep -v '^```' >lock.fence
check "the README's picture is that of its scenario (make bless renews it)" 0 report -o readme --case today lock.fence
same readme/lock.svg "$tree/scenarios/manual/timeline.svg"

check "a picture names the broken rule" 0 report -o today --case today "$story"
holds today/redis-lock.svg '>violates no-stale-write<'
holds today/redis-lock.svg '>works on, without the lock<'
holds_not today/redis-lock.svg '<script'
holds_not today/redis-lock.svg '>redis.keys<'
holds_not today/redis-lock.svg '>redis-server<'
for fault in restarted jumped unanswered; do
    check "a protocol's table is drawn if a fault hits it" 0 report -o $fault --case $fault "$tree/scenarios/systems/redis-nx.fence"
    holds $fault/redis-nx.svg '>redis-server<'
done

check "--case chooses the run" 0 report -o fenced --case fenced "$story"
holds fenced/redis-lock.svg '<title>Case fenced: holds.</title>'
holds_not fenced/redis-lock.svg 'class="alarm'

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
check "the picture shows the first case that fails" 0 report -o long long.fence
holds long/long.svg '<circle class="alarm'
holds long/long.svg '&lt;&amp;&gt;'
holds long/long.svg '>violates no-stale-write<'
check "a run with too many requests is cut to the part around its refusal" 0 report -o long --case safe long.fence
holds long/long.svg 'This is a part of the run.'
holds long/long.svg '>refused: token 1 is older than 2<'

systems=$tree/scenarios/systems
# times_in FILE TEXT N: so many lines have the text.
times_in() { if [ "$(grep -cF -- "$2" "$1")" -eq "$3" ]; then good; else bad "$1 does not hold $3 times: $2"; fi; }
# bars_of FILE LANE COLOURS: the lane's row has bars of these colours, from left to right. "-" is a gap.
bars_of() {
    y=$(sed -n "s/.* y=\"\([0-9]*\)\"[^>]*>$2<.*/\1/p" "$1")
    found=$(awk -F'"' -v y=$((y - 17)) '/^<rect class="bar / && $6 == y {
        printf "%s%s", (end && $4 > end + 20 ? "-" : " "), substr($2, 5); end = $4 + $8 }' "$1")
    if [ "$found" = " $3" ]; then good; else bad "$2 has the bars$found"; fi
}

check "hours of polls are folded, and leave room for the cut and the missed deadline" 0 \
    report -o dead --case night "$tree/scenarios/faults/dead-connection.fence"
for words in 'cut w1 - db' 'update (lost)' 'violates done-in-time' '1h5s' 'Time is not to scale.'; do
    holds dead/dead-connection.svg ">$words<"
done
polls=$("$fencepost" trace --case night "$tree/scenarios/faults/dead-connection.fence" |
    awk '/ cuts / { on = 1 } /grants w2/ { on = 0 } on && /jobs refuses w2/ { n++ } END { print n }')
holds_not dead/dead-connection.svg polls
holds dead/dead-connection.html "\"count\":$((polls - 1)),\"text\":\"w2 polls\""
holds_not dead/dead-connection.html '"window":['

check "successful renewals are left to the step-by-step view" 0 report -o beats --case extended "$systems/sqs.fence"
holds beats/sqs.html '"what":"change visibility"'
times_in beats/sqs.svg '>change visibility<' 0
check "a fault in one round is not folded away" 0 \
    report -o beat --case extended --only 'at 15s: drop w1 -> orders' "$systems/sqs.fence"
holds beat/sqs.svg '>change visibility (lost)<'

for case in jumped restarted; do
    check "Redlock shows two majorities, and r3 loses the key of w1 at its fault" 0 \
        report -o $case --case $case "$systems/redlock.fence"
    for server in r1 r2; do bars_of $case/redlock.svg $server h0; done
    for server in r4 r5; do bars_of $case/redlock.svg $server h1; done
    times_in $case/redlock.svg '>held by w1<' 4 # three servers, and the lock as a whole
    times_in $case/redlock.svg '>held by w2<' 4
    holds $case/redlock.svg '>SET NX (lost)<'
    holds_not $case/redlock.svg 4437694103
    holds_not $case/redlock.html '"text":"4437694103"'
    holds $case/redlock.html '"about":"redlock, lease 30s"'
done
bars_of jumped/redlock.svg r3 'h0-h1'
bars_of restarted/redlock.svg r3 'h0 fault down-h1'
holds jumped/redlock.html '"from":8000000,"to":3000000000,"text":"w1 holds r3/lock"'

check "SQS receives and deletes" 0 report -o sqs --case slow "$systems/sqs.fence"
times_in sqs/sqs.svg '>delete<' 2
holds sqs/sqs.svg '>deleted by w1<'
holds sqs/sqs.html '"what":"receive"'
holds_not sqs/sqs.html '"what":"update"'

"$fencepost" list sqs | sed 's/claim "receive"/claim update "<take>"/; s/complete "delete"/complete read "never"/' >mine.fence
sed 's/^queue orders/use "mine.fence"\
&/' "$systems/sqs.fence" >own.fence
check "the words come from the protocol's file, and stay text" 0 report -o own --case slow own.fence
holds own/own.html '"what":"\u003ctake'
times_in own/own.svg '>update<' 2

name="the requests of each protocol name its own actions, threads and statements"
for file in "$tree"/scenarios/protocols/*.fence; do
    grep -q '^ *table ' "$file" || continue
    holds "$file" '# Requests: '
    sed -En '/^# Requests: /,/^(# Holder|fencepost)/p' "$file" | grep -E '^# Requests|^#   ' |
        sed 's/^# Requests://; s/"[^"]*"//g; s/[#,.]//g' | tr -s ' ' '\n' | grep . >words
    while read -r word; do
        [ "$word" = beat ] && word='beat\|open'
        if grep -v '^#' "$file" | grep -qw "$word"; then good; else bad "$file has no $word"; fi
    done <words
done

check "a takeover of two hours says how long it took" 1 \
    report -o long --case calm --only 'at 3s: cut w1 - postgres' "$systems/advisory.fence"
for words in 'cut w1 - postgres' 'waits 2h11m14s' 'Time is not to scale.'; do holds long/advisory.svg ">$words<"; done

survives() { # FAULT WORDS
    check "a run that survives shows its fault: $1" 0 report -o one --case cured --only "$1" "$systems/etcd.fence"
    holds one/etcd.svg ">$2<"
    holds_not one/etcd.svg 'class="alarm'
    holds_not one/etcd.html '"about":"custom'
}
survives 'before w1 writes db/count: pause w1 for 70s' 'paused for 1m10s'
survives 'at 3s: crash w1' 'crashed'
survives 'at 3s: wall etcd jumps +1h' 'clock jumps +1h'
survives 'at 10s: delay w1 -> etcd by 2s' 'keep-alive delayed 2s'
survives 'before w1 writes db/count: duplicate w1 -> db after 2s' 'write duplicated'
survives 'at 3s: cut w1 - etcd for 2s' 'cut w1 - etcd for 2s'

printf '%s\n' 'fencepost 2' 'queue jobs lease 9s' '  job "1"' 'node w' 'w:' '  claim jobs as job' '  keep job' \
    '  work 1m' '  complete job' 'at 1s: pause jobs for 40s' >unanswered.fence
check "heartbeats that get no answer are no polls" 0 report -o unanswered unanswered.fence
holds unanswered/unanswered.html ' tries in vain"'
holds_not unanswered/unanswered.html ' polls"'

cat >zombie.fence <<'END'
fencepost 2
scenario "Zombie worker"
case by-id without complete-token heartbeat-token violates owner-completes and owner-extends and no-stale-write
case fenced with stop-on-loss
queue jobs lease 30s
  job "42"
store db
node a b
a, b:
  claim jobs as job
  keep job
  work 20s
  write db/result me
  complete job
at 5s: pause a for 35s
END
check "each of the four lanes of a zombie worker has one row of bars" 0 report -o z zombie.fence
grep '^<rect class="bar ' z/zombie.svg | cut -d'"' -f5,6 | sort -u >rows
times_in rows y= 4
bars_of z/zombie.svg a 'hollow h0 fault dashed h0'
name="only the two writes that the failure depends on are drawn"
times_in z/zombie.svg 'class="message ' 2
times_in z/zombie.svg '>write, token ' 2
name="one failure is marked and said in a sentence, and the others are listed"
times_in z/zombie.svg '>violates ' 1
holds z/zombie.svg '>db accepted a stale write from a, after a newer one from b<'
holds z/zombie.svg '>Also violated: owner-extends, owner-completes, final-stays-final.'

cat >late.fence <<'END'
fencepost 2
case fenced with store-token
lock leader central ttl 10s
store db
node w1 w2
w1:
  acquire leader
  work 1s
  write db/x me
  release leader
w2:
  acquire leader
  write db/x me
  release leader
at 0s: delay w1 -> db by 12s
END
check "a refused write is drawn, with its reason" 0 report -o late late.fence
holds late/late.svg '>refused: token 1 is older than 2<'
check "also after a failure" 0 report -o late --case by-name "$tree/scenarios/seeds/f5-late-release.fence"
holds late/f5-late-release.svg '>refused: token 2 is older than 3<'

check "a partition lies between its two sides" 0 report -o split --case half "$tree/scenarios/seeds/f2-even-split.fence"
times_in split/f2-even-split.svg 'class="wall ' 1
holds split/f2-even-split.svg '>2 holders<'
sed -n 's/^<text class="name" x="10"[^>]*>\(.*\)<.*/\1/p' split/f2-even-split.svg | tr '\n' ' ' >lanes
holds lanes 'leader.1 leader.2 w1 leader.3 leader.4 w2'
conclude
