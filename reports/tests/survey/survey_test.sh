#!/bin/sh
# SPDX-License-Identifier: MIT
#
# survey_test.sh: `check -o` shows the table, its runs and its lines. Many files get one overview, whatever they hold.
# Slow: it checks whole folders.
. sim/tests/outside.sh

cat >deposit.fence <<'END'
fencepost 2
scenario "<script>x</script> & co"
safeguard compare "the write fails if the value has changed"
case today violates no-lost-update
case compared with compare
lock l central ttl 30s token none
store db = 0
node a b
a, b:
  acquire l
  read db as n  # a comment
  work 2s
  write db n + 10
    [compare] if unchanged
  on conflict: wait 1s
  wait 1s
  release l
[today] at 1s: pause a for 40s
may pause a b up to 1m
may crash a b up to 1m
ignore rule no-skipped-work
ignore rule one-request
END
# line_is DESIGN NUMBER CLASS: how the page marks that line.
line_is() {
    got=$(sed -n "/<section id=\"design-$1\"/,/<\/section>/{
        /data-line=\"$2\".*outcome [a-z]* harm\"/s/.*/harm/p
        s/^<div class=\"step \([a-z]*\)\" data-line=\"$2\".*/\1/p
    }" one/index.html | tail -n 1)
    if [ "$got" = "$3" ]; then good; else bad "line $2 of $1 is '$got', not '$3'"; fi
}
row_is() { if tr -s ' ' <out | grep -qxF -- "$1"; then good; else bad "has no row '$1'"; fi; }
row_begins() { if tr -s ' ' <out | grep -q -- "^$1"; then good; else bad "no row begins with '$1'"; fi; }

check "one file gets a page" 0 check deposit.fence -o one
says 'Its page: one/index.html'
holds one/index.html 'Only &#39;compared&#39; is safe under every single fault that was tried: two can hold'
holds one/index.html 'lost update from 28s'
holds one/index.html '&lt;script&gt;x&lt;/script&gt; &amp; co'
holds_not one/index.html '<script'
name='the late write is marked as the line that goes wrong'
line_is 1 11 plain
line_is 1 12 plain
line_is 1 13 harm
line_is 1 16 plain
line_is 1 17 plain
line_is 2 12 plain
line_is 2 13 plain
holds one/index.html '<h2>Line 13 runs after the lease has ended'
holds one/index.html 'violates no-lost-update'
holds_not one/index.html 'a comment'
name='a handler runs only in the design that can have a conflict'
line_is 1 15 never
line_is 2 15 faulty
name='each cell that was tried has its run'
for run in 1-none 1-worker-pauses 1-worker-crashes 1-own-faults 1-takeover-crash 2-worker-pauses 2-worker-crashes; do
    holds one/index.html "href=\"index.runs/$run.html\""
    is_there "one/index.runs/$run.html"
done
holds one/index.runs/1-worker-pauses.html 'no-lost-update: '
name='the safe design is drawn with the fault that breaks the other'
sed -n '/class="panel first"/,/class="fix"/p' one/index.html | grep -o 'paused for [0-9.]*s' | uniq -c >pauses
if [ "$(awk '{ print ($1 > 2) }' pauses)" = 1 ]; then good; else bad 'is not'; fi
holds one/index.html '<b>With the fix:</b> No rule is violated'
holds one/index.html 'With <code>compare</code>: the write fails if the value has changed.'
holds one/index.runs/2-worker-crashes.html 'crash a for'
name='the tracefile says the same'
sed '/^end_of_record/q' one/lines.info >today.info
for fact in SF:deposit.fence BRDA:12,0,0,0 BRDA:12,0,1,1 BRDA:16,0,0,1 DA:15,0 LF:7 LH:6; do
    if grep -qxF "$fact" today.info; then good; else bad "lacks $fact"; fi
done
name='each design has its part as a file of its own'
same today.info one/index.lines/1-today.info
cat one/index.lines/*.info >parts.info
same one/lines.info parts.info
name='genhtml reads a part without a warning, and shows the harm'
if command -v genhtml >/dev/null; then
    if genhtml --branch-coverage -o lcov one/index.lines/1-today.info >out 2>err; then silent; else bad 'it fails'; fi
    says "($(grep -c '^BRDA:.*,1$' today.info) of $(grep -c '^BRDA:' today.info) branches)"
else
    skip 'there is no genhtml'
fi
check "the pages are the same with one process" 0 check deposit.fence -o again -j 1
same one again
check "-o takes a folder" 2 check deposit.fence -o deposit.fence
complains 'takes a folder'
mkdir -p blocked/index.html
check "a page that cannot be written" 3 check deposit.fence -o blocked
says_not 'Its page'
nothing_half

cat >own.fence <<'END'
fencepost 2
table t
  row r owner none until 0s
lock l custom
  to acquire:
    update t/r set owner me until now + 10s where owner = none or until < now
    hold for 10s
  to release:
    update t/r set owner none where owner = me
store db = 0
node a b
a, b:
  acquire l
  read db as n
  write db n + 10
  release l
may pause a b up to 20s
END
check "the steps of a file's own lock are marked too" 1 check own.fence -o one
line_is 1 9 plain
line_is 1 15 harm
for fact in BRDA:6,0,0,0 BRDA:9,0,0,1 BRDA:13,0,0,0; do holds one/lines.info "$fact"; done

# From here on, the design 'compared' has open questions.
grep -v '^ignore' deposit.fence >open.fence && mv open.fence deposit.fence
mkdir -p class/ada class/bob class/cy 'class/<i>dee' class/eve class/fay
grep -v '^case compared' deposit.fence >class/ada/lock.fence
awk '{ print $0 "\r" }' class/ada/lock.fence >class/bob/lock.fence
grep -v 'today' deposit.fence >class/cy/lock.fence
sed 's/acquire l/aquire l/' deposit.fence >'class/<i>dee/lock.fence'
: >class/eve/lock.fence
printf 'fencepost 2\ncase idle\nnode a\na:\n  wait 1s\n' >class/fay/lock.fence
check "a class gets one table, and a broken file is a row" 2 check class -o all
says '6 students, 1 task: 1 undecided, 2 not safe, '
row_is 'student lock.fence'
row_is 'ada not safe'
row_is 'bob not safe'
row_is '<i>dee has errors'
row_is 'fay not tried'
says 'fay: class/fay/lock.fence: there is nothing to check'
says_not 'from 28s'
complains "did you mean 'acquire'"
name='a design with an open question does not look safe'
row_is 'cy undecided'
holds all/index.html 'UNDECIDED, 2 questions: '
holds_not all/index.html '<td class="safe" data-column'
name='the page of a class leads to the details'
holds all/index.html '&lt;i&gt;dee'
holds_not all/index.html '<i>dee'
holds all/index.html 'href="designs/ada/lock.html"'
holds all/index.html 'lost update from 28s'
is_there all/designs/ada/lock.runs/1-worker-pauses.html
holds all/designs/ada/lock.html 'href="../../index.html"'
holds all/lines.info 'class/cy/lock.fence'
check "JSON has a line for each file" 2 check class --json
if [ "$(grep -c '^{"file":' out)" = 6 ] && [ "$(grep -c '"error":' out)" = 3 ]; then good; else bad 'has other lines'; fi
check "JUnit is one document" 2 check class --format junit
if [ "$(grep -c '<testsuites' out)" = 1 ] && [ "$(grep -c '<testsuite ' out)" = 6 ]; then good; else bad 'has other suites'; fi
check "names stay text in Markdown" 2 check class --format markdown
says "| \`<i>dee\` | has errors |"
says '|---|---|'
check "--verbose adds what each kind of fault does" 4 check class/ada class/cy --verbose
row_is 'ada not safe'
says 'One pause of a worker can lose an update.'
says 'a worker pauses: lost update from 28s'
says 'a worker pauses: overlap (only pause tried)'
check "a file with two designs has its worst and its best" 4 check deposit.fence class/cy
row_is 'file before the fix after the fix why, before the fix'
row_is 'deposit not safe undecided lost update when a worker pauses'
row_is 'class/cy/lock undecided - a question is open'
check "what --strict fails is not safe" 1 check class/cy class/cy/../cy --strict
says 'not safe  overlap when a worker pauses'
sed 's/^case today violates no-lost-update/case today/' deposit.fence >unsafe.fence
check "one unsafe file fails them all" 1 check class/cy unsafe.fence
check "a file that lacks the case is a row" 2 check class/ada class/cy --case compared
says "it has no case 'compared'"
check "what --time cuts off is undecided" 4 check class/cy class/cy/../cy --time 1ms
says '2 files: 2 undecided.'
says 'because --time ran out'
check "--fix is for one file" 2 check class --fix x.fence
is_not_there x.fence

check "a student who handed in nothing has a row" 2 check class/ada class/nobody
row_is 'nobody not tried no such file or folder'
mkdir fewer
cp class/cy/lock.fence fewer/all.fence
grep -v '^may pause' class/ada/lock.fence | grep -v '^.today' >fewer/crashes.fence
echo 'ignore rule one-request' >>fewer/crashes.fence # confirms its assumption
check "the first line says that a file left out faults" 4 check fewer
says '2 files: 1 safe, 1 undecided. Only the faults that a file allows were tried.'
row_begins 'crashes safe not tried: a worker pauses'
mkdir class/gus
cp fewer/crashes.fence class/gus/lock.fence
cp fewer/crashes.fence class/gus/notes.fence
check "to leave out the fault that breaks a classmate is no solution" 0 check class/ada class/gus
row_is 'gus undecided'
says 'gus: lock.fence does not try what breaks other solutions: a worker pauses'
name='a file that no classmate has is listed apart'
row_is 'student lock.fence'
row_begins 'gus/notes safe not tried: a worker pauses'
check "a row that is tried in part says so" 4 check fewer/all.fence
says 'overlap (only pause tried)'
printf 'fencepost 2\nstore db\nnode a b\na, b:\n  write db unique\n' >made.fence
check "a generated value is a result, which is compared by who made it" 0 check made.fence
printf 'fencepost 2\nstore db\nnode a b\na, b:\n  write db unique + 1\n' >fewer/blind.fence
check "without a lock, job, rule or result, nothing is called safe" 4 check fewer/blind.fence
says 'UNDECIDED: no harm was found, but '
check "nor among many" 4 check fewer
row_is 'blind undecided the runs prove too little'
printf 'fencepost 2\nstore db = 0\nnode w1..w200\nw1..w200:\n  read db as n\n  write db n + 1\n' >crowd.fence
check "a design that is too large to search is judged without faults" 1 check crowd.fence
says 'NOT SAFE: lost update in line 6. A run with no fault at all can lose an update.'
says 'not tested here: Compare-and-set'
mkdir mine
echo 'my page' >mine/index.html
check "another page is not written over" 2 check deposit.fence -o mine
holds mine/index.html 'my page'

mkdir -p two/ada two/bob
for student in ada bob; do cp "$tree"/scenarios/lessons/0[46]-*.fence two/$student; done
sed "s|\[yours\] *update .*|$(cat "$tree"/scenarios/lessons/06-*.key)|" two/ada/06-*.fence >fixed
cp fixed two/bob/06-*.fence
sed "s/^case yours .*/$(cat "$tree"/scenarios/lessons/04-*.key)/" two/ada/04-*.fence >fixed
cp fixed two/bob/04-*.fence
check "a class has a column for each lesson, of the case to mend" 0 check two
row_is 'student lesson 4 lesson 6'
row_is 'ada not safe not safe'
row_is 'bob safe safe'
says_not happened
mkdir two/cy two/dee two/eve
sed 's/work 9.4s/work 9.3s/' two/bob/06-*.fence >two/cy/renamed.fence
cp two/bob/06-*.fence two/dee
cp two/bob/06-*.fence two/dee/again.fence
check "the grader fails a change to another line" 1 run --grade two/cy/renamed.fence
check "although check finds it safe" 0 check two/cy/renamed.fence --case yours
says 'SAFE: '
check "what the grader fails does not look solved" 2 check two/cy two/dee two/eve -o graded
row_is 'student lesson 6'
row_is 'cy not fixed'
row_is 'dee submitted twice'
row_is 'eve not submitted'
holds graded/index.html 'The grader says: wrong line changed'
holds_not graded/index.html '<td class="safe" data-column'
check "nor among files that are no class, whose status stays that of check" 0 check two/cy
row_is 'renamed not fixed the grader says: wrong line changed'
check "a solution whose search was cut off is fixed, but not called safe" 4 check two/bob --time 1ms
says 'fixed, undecided'
rm -r two/cy two/dee two/eve

mkdir -p wide/ada wide/bob
for n in 1 2 3 4 5 6 7 8 9; do for student in ada bob; do : >"wide/$student/exercise-$n.fence"; done; done
check "many columns are split, so that no row wraps" 2 check wide
if [ "$(grep -c '^student ' out)" = 2 ] && ! grep -qE '^(student|ada|bob) .{118}' out; then good; else bad 'wraps'; fi
says 'exercise-9.fence'

mkdir course
cp "$tree"/scenarios/lessons/0[46]-* course
check "a lesson has a cell before its fix, and one after it" 0 coverage course -o taught
says '2 files: 2 not safe. After the fix: 2 safe.'
says 'The report: taught/index.html'
row_is '06-release-is-a-write not safe safe 15 of 28 wrong release without any fault'
holds taught/index.html '>Lesson 6: A slow worker releases its lock</a>'
holds taught/index.html '<code>update keys/job set owner none</code> runs after the lease has ended'
holds taught/index.html '</div>15 of 28</div>'
holds taught/index.html "$(grep -o '^The tests reach [^.]*' out || echo no total)"
holds taught/index.html '<small>tried: its own faults, a worker crashes, and '
holds_not taught/index.html '<small>not tried'
holds_not taught/index.html 'the primary'
name='only the pages for the teacher have the fix'
fix='set owner none where owner = me'
holds taught/answers/index.html "$fix"
holds taught/answers/designs/06-release-is-a-write.html "$fix"
if grep -rlF -e "$fix" -e answers/ taught | grep -v '^taught/answers/'; then bad 'these give it away'; else good; fi
if grep -rlE 'only if it is still yours|would have stopped|Prevented by' taught/designs; then bad 'these hint at it'; else good; fi
cp course/06-*.key two/ada
check "a key in a student's folder is not their solution" 0 coverage two/*/06-*.fence
row_is 'ada not safe 15 of 28'
says_not 'fter the fix'

sed 's/work 9.4s/work 9.3s/' two/bob/06-*.fence >changed.fence
check "coverage has a table and a gallery" 0 coverage deposit.fence unsafe.fence -o cov
row_is 'unsafe not safe undecided 9 of 10 lost update when a worker pauses'
says_not 'what the safeguards decided'
holds cov/index.html '<h1>What do the tests cover?</h1>'
holds cov/index.html '<b>The tests reach '
holds cov/index.html '<div class="outcome-bar"><div><i class="tested"'
holds cov/index.html 'href="protocol.html"'
holds cov/index.html '<b>lost update</b>'
holds_not cov/index.html '<script>x'
check "what the grader fails has no safe card" 0 coverage -o cards two/bob/04-*.fence changed.fence
if [ "$(grep -c 'class="card safe"' cards/index.html)" = 1 ]; then good; else bad 'has not exactly one'; fi
holds cards/index.html '<div class="picture"><p>the grader says: wrong line changed'
check "nor has a solution that leaves out the fault that breaks a classmate" 0 coverage -o cards class/ada/lock.fence class/gus/lock.fence
holds_not cards/index.html 'class="card safe"'
holds cards/index.html '<div class="picture"><p>lock.fence does not try what breaks other solutions'
check "its counts are one option away, without their empty rows" 0 coverage deposit.fence --counts
says 'what the safeguards decided'
says 'No case came to these safeguards: '
if grep -qE '^ +0 ' out; then bad 'has an empty row'; else good; fi

# on_terminal WORDS: what the command writes to standard error, if that is a terminal.
on_terminal() { TERM=xterm script -qec "stty cols 100; '$fencepost' $1 >/dev/null" /dev/null </dev/null >out 2>&1; }
name='each long command shows its progress on a terminal'
if script -qec true /dev/null </dev/null >/dev/null 2>&1; then
    on_terminal 'check class/ada class/fay'
    says 'checking file 1 of 2, after '
    name='a complaint does not begin in the line of progress'
    says "$(printf '\r\033[K')fencepost: class/fay/lock.fence"
    name='each long command shows its progress on a terminal'
    on_terminal 'coverage class/ada/lock.fence'
    says 'trying faults, after '
    on_terminal 'coverage fewer/all.fence class/ada'
    says 'checking file 1 of 2, after '
    says 'playing file 1 of 1 in '
    on_terminal 'report -o shown class/ada class/cy'
    says 'writing the pages of file 1 of 1 in class/cy'
else
    skip 'there is no script command to make a terminal'
fi
check "and nowhere else" 0 report -o shown class/ada class/cy
silent
conclude
