#!/bin/sh
# SPDX-License-Identifier: MIT
#
# timeline_replicas_test.sh: pages and exports say who is primary, which replica has what, and where a write was lost.
. sim/tests/outside.sh
faults=$tree/scenarios/faults

# draw NAME FILE CASE: leaves the case in page and picture.
draw() {
    check "$1" 0 report -o drawn --case "$3" "$faults/$2.fence"
    mv "drawn/$2.html" page
    mv "drawn/$2.svg" picture
}

draw "a lost write is marked twice" promoted-without-the-write wrong-standby
holds picture '>orders/7 acknowledged'
holds picture '>orders/7 lost'
holds page '{"lane":2,"at":3006000000,"kind":"told","text":"orders/7 acknowledged to app"'
holds page '{"lane":3,"at":10002000000,"kind":"gone","text":"orders/7 lost: never copied here"'
holds page '"from":3004000000,"to":10008000000,"text":"db.3 has orders/7, position 2"'
holds page '"text":"db.3 is standby of db.2"'
holds_not page '"kind":"rival","of"'

draw "a write that was copied is not, and the new primary shows it" promoted-without-the-write copied
holds_not page '"kind":"gone"'
holds page '{"lane":3,"kind":"value","of":"orders/7.state"'

draw "a write without an answer is lost, but was never acknowledged" promoted-without-the-write unheard
holds picture '>orders/7 confirmed<'
holds_not picture 'class="alarm'

draw "two primaries name each other" pair-without-a-link split
holds page 'primary, and so is db.1"'
holds page 'primary, and so is db.2"'
holds picture '>also primary; has orders/1, orders/3<'
holds_not page '"name":"db.2.programs","kind"'

draw "a power-off is no fault, and its switch has no lane" pair-without-a-link stonith
holds picture '>switched off<'
holds_not picture '>crashed<'
holds_not page '"name":"db.1.power","kind"'

draw "a switch that is cut off has a lane" pair-without-a-link no-switch
holds picture '>db.1.power<'

draw "of the sentinels only the promotion is left" one-lock-on-two-primaries lost
holds picture '>promote<'
holds_not picture '>ping'
holds_not page '"pings"'
holds page '"text":"w2 holds leader, token 1, from cache.2"'

draw "a vote takes a standby's source away" primary-in-the-minority w-majority
holds page '"text":"db.3 is a standby without a source"'

story=$faults/pair-without-a-link.fence:split
check "JSON has the replica of a table's event, and only that" 0 trace --format jsonl "$story"
says '"verb":"adds","object":"orders/3","on":"db.2",'
if grep '"on":' out | grep -qv '"actor":"orders"'; then bad "another event has the field"; else good; fi
check "CSV has a column" 0 trace --format csv "$story"
says 'cause,line,on'
if grep '"adds","orders/3"' out | grep -q ',"db.2".$'; then good; else bad "does not name db.2"; fi
check "EDN says who answered" 0 trace --format edn "$story"
says ':type :ok, :f :insert, :on "orders/3", :replica "db.2", '
check "Perfetto has the roles" 0 trace --format perfetto "$story"
says '"name":"db.2 is standby"'
says '"name":"db.2 is primary"'

conclude
