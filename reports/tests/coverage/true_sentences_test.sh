#!/bin/sh
# SPDX-License-Identifier: MIT
#
# true_sentences_test.sh: `coverage` puts harm on the line that does it, and says of a fix only what is true.
# Slow: some reports look for a fix.
. sim/tests/outside.sh
cp "$tree"/reports/tests/coverage/designs/*.fence .
cover() { check "$1" 0 coverage "$2.fence" -j 1 --work 2% -o "$2"; }

cover "a fix keeps the requirement that it is for" mail-twice
holds_not mail-twice/index.html 'no longer promises'
holds mail-twice/index.html 'With faults, 1 of 5 requirements is violated'
sed -n '/<h3>The smallest fix for/,/<\/ul>/p' mail-twice/index.html >grid
holds grid '(effect-once)'
holds_not grid 'a worker that failed'
cp "$tree"/scenarios/start/sql-jobs.fence zombie.fence
cover "and one that is listed only while it is violated" zombie
holds zombie/index.html '(final-stays-final)'
holds_not zombie/index.html 'no longer promises'

cover "a fix is told with the lines of the user's file, and a result as it is judged" counter
holds counter/index.html 'refused a step of w1 in line 10'
holds counter/index.html 'db/count ends as 2, as without faults, or as if a worker that failed had not run'

cover "the reaction to a lease that has ended is no harm" lease-check
says 'One untested outcome does harm'
says 'To test the harm of line 14,'
says_not 'wrong result'
sed '/^store/d; s/write db\/report me/effect "mail"/; s/effect "log.*/effect "mail"\
    effect "mail"/' lease-check.fence >usual.fence
check "a side effect that also happens on time is still compared there" 1 check usual.fence -j 1 --work 1%
says '"mail"'
sed '/ leader/d' lease-check.fence >unlocked.fence
check "so is one behind a clock that checks no lease" 4 check unlocked.fence -j 1 --work 1%
says 'may a run end with "log: lease is over" done'
sed '/^may skew/d; s/pause w1 w2/pause w1/; s/^lock /case today with store-token\
&/' lease-check.fence >fenced.fence
check "a side effect that is not compared is a question" 4 check fenced.fence -j 1
says 'UNDECIDED, '
says 'log: lease is over'

cover "harm from clock skew alone is an outcome of its expect line" skew
says 'NOT SAFE'
says 'Your tests reach 3 of 4 outcomes. One untested outcome does harm'
says 'hint: the clocks are skewed'
holds skew/index.html 'and your tests miss it'
holds skew/index.html '<h2>Line 13 is violated'
holds skew/index.html '<th scope="row">clock skew alone'
holds_not skew/index.html 'no fault'
holds_not skew/index.html 'Nothing is left'
{ cat skew.fence && sed -n 's/^  test /test /p' out; } >tested.fence
cover "the suggested test reaches that harm" tested
says 'Your tests reach all 4 outcomes'
holds tested/index.html 'and your tests show it'
sed '/^at end/d' skew.fence >assumed.fence
cover "without an expect line, that harm belongs to the last write" assumed
says 'To test the harm of line 9,'

cat >cases.fence <<'END'
fencepost 2
case locked
case unlocked violates no-lost-update
lock l central ttl 3s
store db = 0
node a b
a, b:
  [locked] acquire l
  read db as n
  write db n + 1
may pause a b up to 6s
END
check "the worst case is reported, also if it predicts its failure" 0 coverage cases.fence -j 1 --work 1%
says 'Case unlocked:'
for n in 1 2 3 4 5 6 7 8 9 10; do echo "case more-$n"; done >>cases.fence
check "cases that are left out are mentioned" 0 coverage cases.fence -j 1 --work 1%
says 'Only the first and the last of 12 cases'
printf '%s\n' 'fencepost 2' 'store db' 'node c' 'c:' '  write db/n 1' 'test before db commits c: pause db for 7s' >slow.fence
cover "a write that a paused store finishes late has happened" slow
says '[x] gets no answer, but has happened'
says '[ ] gets no answer, and has not happened'


cover "the user's requirement comes before a built-in rule" two-tickets
says 'HARM: it can break your requirement in line 12'
says 'HARM: it can let an old holder overwrite newer data'
holds two-tickets/index.html 'That breaks your requirement'
holds two-tickets/index.html 'violates at-end'
holds_not two-tickets/index.html 'violated and'
cover "a repeated side effect is shown by a crash, as in the textbook" pause-is-enough
says ': crash a for'
says_not 'suspend'
printf '%s\n' 'may suspend' 'may pause' >>pause-is-enough.fence
cover "a pause is shown if it does the harm of a suspend" pause-is-enough
says ': pause a for'
says_not 'suspend'
cover "a suspend is called by its name" only-a-suspend
says 'newer data when a machine is suspended'
cover "the picture of a safe design shows the refusal" fenced-write
sed -n '/<h2>A run in which/,/<\/figure>/p' fenced-write/index.html >picture
holds picture 'refused: token 1 is older than 2'
check "the link to lcov's view is outside the folds" 0 coverage fenced-write.fence -j 1 --work 2% -o linked \
    --see 'lcov-designs/index.html=As lcov shows it'
holds linked/index.html '<p class="lcov"><a href="lcov-designs/index.html">'
conclude
