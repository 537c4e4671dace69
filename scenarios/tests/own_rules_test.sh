#!/bin/sh
# SPDX-License-Identifier: MIT
#
# own_rules_test.sh: every command treats a rule of the file like a built-in one.
. sim/tests/outside.sh

# shop LINE: a file whose second rule has this line, as line 7.
shop() {
    cat >shop.fence <<END
fencepost 1
scenario "A shop"
case plain holds
rule there "the order stays"
  always: expect some orders
rule shipped "a paid order is shipped"
  $1
table orders
  row 1 state "new"
node a b
a, b:
  update orders/1 set state "paid" where state = "new"
  work 1s
  update orders/1 set state "shipped"
may crash a b up to 2s
END
}

shop 'always within 1h: expect no orders where state = "paid"'
check "the calm run holds" 0 run shop.fence
check "the printer keeps a rule" 0 run --format fence shop.fence
same out shop.fence
check "a search waits for a long rule" 1 fuzz shop.fence --find shipped --output found.fence
holds found.fence "violates shipped"
check "the finding replays" 0 run --format json found.fence
says '"invariant":"shipped","kind":"harm","node":null,"resource":"orders"'
check "explain says who wrote the row" 0 explain -v found.fence
says 'orders/1 matched: a set orders/1.state to "paid"'
for format in text jsonl perfetto mermaid dot; do
    check "$format names the rule" 0 trace --format $format found.fence
    if grep -qE 'violates shipped|VIOLATION shipped|"invariant":"shipped"' out; then good; else bad "does not name it"; fi
done
check "the page names the rule" 0 report found.fence --output pages
cat pages/*found*.html >out
says "violates shipped"
check "the finding shrinks" 0 shrink found.fence --output small.fence
holds small.fence "violates shipped"
check "it is found again" 1 fuzz found.fence --case plain --rediscover all --output again.fence
check "exhaust finds it" 1 exhaust shop.fence --faults 1 --output all.fence
check "--find hides no harm to the other rule" 1 exhaust shop.fence --faults 1 --find there
says "violates shipped"
for command in fuzz gates; do
    check "$command knows the nearest rule" 2 $command shop.fence --find shiped
    complains "did you mean 'shipped'?"
done
check "gates names it" 0 gates shop.fence --schedules 50
says "shipped breaks even with all its safeguards on"
for round in first second; do
    check "a saved search, $round time" 1 fuzz shop.fence --keep-going --schedules 200 --state saved
    says shipped
done

# After the pause only the rule's memory tells the run from the calm one.
for node in a b; do
    shop "at end: expect not $node resumes"
    sed 's/^may.*/may pause a b up to 100ms/' shop.fence >memory.fence
    check "a search keeps apart what a rule has seen of $node" 1 exhaust memory.fence --faults 1 --output "$node.fence"
    holds "$node.fence" "pause $node"
done

shop 'always within 1h: expect no orders'
echo 'until 1m' >>shop.fence
check "a run that ends too early" 4 run shop.fence
says "the run ended too early to tell"

wrong() {
    shop "$(printf '%b' "$1")"
    check "$1" 2 run shop.fence
    cat out >>err
    complains "$2"
}
wrong 'at end: expect orders/2.state = "paid"' "shop.fence:7:"
wrong 'at end: expect orders/1.stat = "paid"' "did you mean 'state'?"
wrong 'at end: expect a updaets or b updates' "did you mean 'updates'?"
wrong 'always: expect orders/1.state = "paid"' "shop.fence:7: error: this rule is false before anything has happened"
wrong 'alway: expect a works' "did you mean 'always'?"
wrong 'at 5s: expect a works' "a line of a rule begins with"
wrong 'every 1m: expect a works' "'every' never ends"
wrong 'after a works #2: expect b works' "remove the number"
wrong 'at end: expect 1s a works' "its events have no time"
wrong 'at end: expect 3' "expected a comparison"
wrong '\nevery 1m: expect a works' "this is a line of a rule"
wrong '\nrule there "again"' "rule 'there' already exists"
wrong '\nrule third' "in double quotes"
wrong '\nrule' "expected the name of the rule"
wrong '\n[plain] rule third "x"' "a rule belongs to every case"
wrong '\ncase other violates shiped' "did you mean 'shipped'?"
wrong '\ncase other violates shipped by a' "blames no node"
wrong "$(printf '\nrule r%s "x"' 3 4 5 6 7 8 9)" "at most 8 rules"
{
    printf '%s\n' 'fencepost 2' 'case c violates of-b' 'store p' 'store q' 'node a b' 'until 1m' \
        'a:' '  write p/x 1' '  repeat: wait 10s' 'b:' '  write q/x 0' '  repeat: wait 10s' \
        'at 1s: pause a for 2m' 'rule of-a "a writes"'
    awk 'BEGIN { for (i = 1; i <= 64; i++) print "  always within " i "s: expect p/x = 1" }'
    printf '%s\n' 'rule of-b "b writes"' '  always within 5s: expect q/x = 1'
} >many.fence
check "a fault that puts off 64 deadlines does not put off an unrelated one" 0 run many.fence

conclude
