#!/bin/sh
# SPDX-License-Identifier: MIT
#
# causes_test.sh: a picture shows the two events that conflict, and why each happened. The designs are model-labelled.
. sim/tests/outside.sh

# textbook TITLE: saves the design of textbook.stories whose title begins like this as design.fence.
textbook() {
    awk -v title="scenario \"$1" '/^fencepost 2/ { on = 0 } index($0, title) == 1 { on = 1; print "fencepost 2" }
        on && !/^#>/' "$tree/reports/tests/check/classics/${2:-textbook}.stories" >design.fence
}
# draw NAME FAULTS: the picture of design.fence, which must fail under these faults, becomes picture.svg.
draw() {
    check "$1" 1 report -o pages --only "$2" design.fence
    mv pages/design.svg picture.svg
}
has() { for words; do holds picture.svg ">$words<"; done; }
count_is() { if [ "$(grep -c -- "$1" picture.svg)" -eq "$2" ]; then good; else bad "not $2 times: $1"; fi; }
lanes_are() {
    found=$(sed -n 's/^<text class="name" x="10"[^>]*>\(.*\)<.*/\1/p' picture.svg | paste -sd ' ' -)
    if [ "$found" = "$1" ]; then good; else bad "the lanes are: $found"; fi
}
# first_picture NAME: the first picture of the coverage page of design.fence becomes picture.svg.
first_picture() {
    check "$1" 0 coverage design.fence -j 1 --work 5% -o page
    sed -n '/class="before"/,/<\/svg>/{p;/<\/svg>/q;}' page/index.html >picture.svg
}

check "the README's search finds its split-brain" 1 \
    fuzz "$tree/scenarios/start/election.fence" --case today --rediscover all -o found.fence
check "the README's picture is that of this finding (make bless renews it)" 0 report -o readme found.fence
same readme/found.svg "$tree/scenarios/manual/split-brain.svg"
holds "$tree/README.md" scenarios/manual/split-brain.svg
cp readme/found.svg picture.svg
name="a voter that forgets stands between its two leaders"
lanes_are 'n1 n3 n2'
has 'voted = n1' 'crashes, forgets it' '2 leaders' 'n3 answered n1, forgot voted in a crash, and answered n2 too.'

textbook 'Two-node cluster'
draw "a takeover shows the silence, the last heartbeat and the lost ones" 'at 1.001s: partition active | standby for 5s'
has 'hears nothing for 3s' hb 'hb (lost)' 'partition for 5s' '2 leaders' \
    'standby took silence for failure, but active still led.'
lanes_are 'active standby'
count_is 'class="wall ' 1
count_is 'class="bar primary ' 2
draw "a leader that had crashed is not said to have led all along" 'before active sends standby #2: crash active for 2.0005s'
has 'standby took silence for failure, but active came back from its crash, and led too.'
first_picture "the coverage page shows that with a partition, and not with a pause"
count_is 'class="wall ' 1
holds_not picture.svg paused

textbook 'Term election on four nodes; two'
draw "of fourteen terms only the one with two leaders is drawn" 'at 0s: stretch n1.main #19 to 351ms'
count_is '>leads in term 14<' 2
count_is 'class="message ' 4
count_is 'class="known' 0
has 'n1 needed only n2, and n3 only n4: the two groups share no node.'

textbook 'Quorum lease'
draw "a deadline is converted to the axis, and random ids are left out" \
    'after v3 received #46: crash v3 for 3s; start v2 at 18.8s; until 1m50s'
has 'until-t = 42.6s' 'leads until 42.5s' yes
holds_not picture.svg ", round"
name="a node that starts late has not received what came before its start"
count_is 'class="message ' 8
holds_not picture.svg '>21.6s<'

textbook 'A hand-written lease server'
draw "the caption blames the node that timed its lease late, also if it leads second" 'after a received #2: pause a for 7s'
holds picture.svg '>a timed its lease from the reply, so it began to lead after the lease had gone to b.<'
draw "a late grant for an older request is still a mistake of the lease" 'at 0s: delay srv -> a by 1s'
has 'granted (1s late)' 'free-at = 5s' 'leads until 6s'
holds picture.svg '>a timed its lease from the reply'

textbook 'A client takes the grant for its earlier request' stale-reply
draw "a stale reply shows the newer request" 'at 0s: delay server -> a by 2500ms'
holds picture.svg '>a had asked again, and took an old'
count_is '>ask<' 3

cat >design.fence <<'END'
fencepost 2
node low high
until 5s
low:
  send high "election"
  receive "alive" within 1s
  on timeout: lead
  wait 4s
high:
  receive "alive" within 2s
  on timeout: lead
  wait 4s
high.answers:
  receive "election"
  send low "alive"
END
draw "in a bully election, the node that missed an answer is blamed, and not the highest" 'at 0s: drop low -> high'
has 'election (lost)' 'low took silence for failure, but high was alive, and led too.'
check "explain tells the same story" 0 explain design.fence --only 'at 0s: drop low -> high'
says 'low began to lead at 1.000s, after a timeout'

textbook 'Two-phase commit'
draw "two decisions are two bars" 'at 0s: drop coord -> p1 #2'
has 'decides &quot;commit&quot;' 'decides &quot;abort&quot;' 'commit (lost)' 'hears nothing for 5s'
lanes_are 'p2 coord p1'

textbook 'Two locks'
first_picture "a deadlock shows what each node holds, and what it wants"
has deadlock 'wants A' 'wants B' 'p holds A and wants B, and q holds B and wants A.'
lanes_are 'p q'

textbook 'Charge the card'
first_picture "a crash names the step that it prevented"
has 'crashes before complete' '&quot;charge&quot; again'

textbook 'A lock row whose expiry'
first_picture "a wrong clock is shown as a wrong clock"
has 'wall clock' '2 holders'

textbook 'Term election on four nodes; three'
check "an overlap in different terms is grey" 0 report -o pages --only 'after n1 takes-lead: pause n1 for 1s' design.fence
holds pages/design.svg 'class="band soft"'
holds pages/design.svg 'Each term has one leader.<'
holds_not pages/design.svg 'class="alarm'

check "a replica that is down sends no answer" 0 report -o pages --case clean "$tree/scenarios/faults/unclean-election.fence"
holds pages/unclean-election.svg '>ping (lost)<'
holds_not pages/unclean-election.svg '>unreachable<'

printf '%s\n' 'fencepost 2' 'node a b' 'a:' '  decide "1.234s <&>"' 'b:' '  wait 1234ms' '  decide 2' >design.fence
draw "times are rounded, but not in a user's text" none
has 'decides &quot;1.234s &lt;&amp;&gt;&quot;' 1.2s
conclude
