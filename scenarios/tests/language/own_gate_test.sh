#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Every command treats a safeguard that the file declares like a built-in one.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

cat >sales.fence <<'END'
fencepost 1
scenario "Two sales count as one"
  decided-by compare
gate start-a-little-later "b starts late"
gate compare "a write <compares> first"
case bare without all with atomic-check violates no-lost-update
case racing without all with atomic-check compare holds
case fixed holds
store sales
node a b idle
a:
  read sales as n
  if n = none: let n = 0
  [compare] write sales n + 1 if unchanged
  [-compare] write sales n + 1
b:
  [start-a-little-later] wait 2s
  read sales as n
  if n = none: let n = 0
  [compare] write sales n + 1 if unchanged
  [-compare] write sales n + 1
idle: wait 1s
may pause a up to 5s
at most 1 faults
END
awk 'NR == 4 { first = $0; next } { print } NR == 5 { print first }' sales.fence >swapped.fence

check "run" 0 run sales.fence
says "because a write <compares> first (compare"
says "decided by compare: case bare would hold with it"
silent
check "a safeguard that did nothing is no reason" 0 run -v --case fixed sales.fence
says_not "compare"
check "JSON" 0 run --json --case racing sales.fence
says '"compare"]'
check "the canonical form" 0 run --format fence sales.fence
mv out printed.fence
check "reads back" 0 run --format fence printed.fence
same out printed.fence

check "--without goes by name in each file" 1 run --case racing --without compare sales.fence swapped.fence
says "2 not as expected"
check "--without all" 1 run --case fixed --without all --with atomic-check sales.fence
check "--with" 0 run --case fixed --without all --with start-a-little-later sales.fence swapped.fence
check "both" 2 run --with compare --without compare sales.fence
complains "contradicts"
for command in run fuzz explain; do
    check "a typo in $command" 2 $command --json --without compar sales.fence
    complains "did you mean 'compare'?"
    says '"message":"unknown safeguard'
done
write_writers
check "a file that lacks it" 2 run --without compare writers.fence
complains "writers.fence has no 'safeguard' line for it"

check "explain a failure" 0 explain --commands sales.fence
says "compare would have stopped it: a write <compares> first."
says "run --with compare --case bare"
check "explain a pair" 0 explain --commands sales.fence:fixed
says "run --without start-a-little-later --without compare --case fixed"
check "explain with an option" 0 explain --commands --without compare sales.fence:fixed
says "It needs start-a-little-later."
says "run --without start-a-little-later --without compare --case fixed"
check "diff" 1 diff --case racing --without compare sales.fence
says "racing without compare"
check "an export" 0 trace --format jsonl --without compare sales.fence:fixed
says '"removed":["compare"]'
check "a page" 0 report -o pages sales.fence
holds pages/sales.html "<b>compare</b>: a write &lt;compares&gt; first.</p>"
holds pages/index.html 'decided="compare"'
check "coverage" 0 coverage --counts sales.fence
says "compare of sales.fence: on in 2 cases (0 failing), off in 1 case (1 failing)"
check "coverage as JSON" 0 coverage --json sales.fence
says '{"gate":"compare","file":"sales.fence","on":2,"on_failing":0,"off":1,"off_failing":1}'
check "coverage as pages" 0 coverage --counts -o covered sales.fence
holds covered/protocol.html "<b>compare</b> of sales.fence"
check "gates adds up by name" 0 gates --case fixed -n 50 --seeds 1 -j 1 sales.fence swapped.fence
says "compare           needed     no-lost-update"
says "compare                   2        2"
sed '/if n = none/d' sales.fence >wrong.fence
check "gates shows the error of a case that cannot run" 2 gates --case fixed -j 1 wrong.fence
complains "wrong.fence:13: error: a value is none"
sed_lines 's/if n = none.*/[compare] &\n  [start-a-little-later] &/' sales.fence >wrong.fence
check "nor does it call a case safe that cannot run without its safeguards" 0 gates --case fixed -j 1 wrong.fence
says "With every safeguard off, the case cannot run."

check "a search names what it assumed" 0 fuzz --verbose --case fixed -n 100 -j 1 sales.fence
says "start-a-little-later was on"
says "compare was needed in"
for search in 'fuzz -j 1' 'fuzz -j 1 --rediscover all' exhaust; do
    rm -f found.fence
    # shellcheck disable=SC2086
    check "$search" 1 $search --case fixed --without compare -o found.fence sales.fence
    holds found.fence "case fixed without compare violates no-lost-update"
    holds_not found.fence idle
    check "its file replays" 0 run found.fence
    check "its file keeps the cure" 1 run --with compare found.fence
    says "because a write <compares> first"
done
check "shrink" 0 shrink sales.fence
says "case bare without all with atomic-check violates"
check "a saved search" 0 fuzz --case fixed --without start-a-little-later -n 50 -j 1 --state kept sales.fence
check "goes on" 0 fuzz --case fixed --without start-a-little-later -n 99 -j 1 --state kept sales.fence
check "but not without another safeguard" 2 fuzz --case fixed --without compare -n 99 -j 1 --state kept sales.fence
check "a shard" 1 fuzz --case fixed --without compare -n 200 -j 1 --shard 1/1 -o shard sales.fence
check "shrinks" 0 shrink --case fixed --without compare sales.fence shard
says "case fixed without compare violates"

# reads NAME STATUS LINE...: the lines begin at line 3.
reads() {
    title=$1 status=$2
    shift 2
    printf '%s\n' 'fencepost 1' 'case one holds' "$@" >a.fence
    check "$title" "$status" run a.fence
}
# refused MESSAGE LINE...
refused() {
    message=$1
    shift
    reads "$*" 2 "$@"
    complains "$message"
}
refused "3:5: error: expected a name" 'gate'
refused "3:7: error: expected a text" 'gate g'
refused "3:8: error: expected a text" 'gate g ""'
refused "3:12: error: expected the end" 'gate g "t" x'
refused "4:3: error: 'gate' takes no indented lines" 'gate g "t"' '  wait 1s'
refused "3:1: error: 'gate' applies to every case" '[one] gate g "t"'
refused "4:6: error: safeguard 'g' already exists" 'gate g "t"' 'gate g "u"'
refused "is built in" 'gate store-token "t"'
refused "2:6: error: 'one' is also a safeguard" 'gate one "t"'
for word in all with holds token progress; do
    refused "has a meaning in a 'case' line" "gate $word \"t\""
done
for line in 'case b without agian holds' 'case b without all with agian holds' '[agian] until 1s'; do
    refused "did you mean 'again'?" 'gate again "t"' "$line"
done
refused "unknown statement 'untl'" 'gate g "t"' '[-g] untl 1s'
ten=$(printf 'gate g%s "t"\n' 0 1 2 3 4 5 6 7 8 9)
refused "13:6: error: a scenario can have at most 10" "$ten" 'gate more "t"'
reads "ten safeguards" 0 "$ten" 'case two without all holds' 'node a' '[-g9] a: effect "e"' '[two] at end: expect effect "e" once'
complains "3:6: warning: safeguard 'g0' changes nothing"
reads "with all" 0 'gate g "t"' 'gate h "u"' 'case two with all without h holds' 'node a' 'a:' '  [g] effect "e"' \
    '  [h] effect "e"' '  wait 1s' '[two] at end: expect effect "e" once'
refused "'all' stands after both" 'case two with all without all holds'
reads "gate is still a name" 0 'node gate' 'gate:' '  wait 1s' 'gate.timer: wait 1s'
reads "the name of a later built-in safeguard" 0 'gate fence-first "t"' 'node a' '[fence-first] a: effect "e"'
check "can be switched off" 0 trace --without fence-first a.fence
says_not effects
conclude
