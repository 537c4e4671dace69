#!/bin/sh
# SPDX-License-Identifier: MIT
#
# design_report_test.sh: `coverage FILE` says truly which lines run, and its page, text and tracefiles agree.
# Slow: each report checks a design.
. sim/tests/outside.sh

cat >deposit.fence <<'END'
fencepost 2
scenario "<script>x</script> & co"
safeguard compare "the write fails if the value has changed"
case today violates no-lost-update
case compared with compare
lock l central ttl 3s token none
store db = 0
node a b
a, b:
  acquire l
  read db as n within 1s
  on timeout:
    stop
  if n > 100:
    wait 1s
  else:
    work 1s
  write db n + 10
    [compare] if unchanged
  on conflict:
    stop
  release l
at 500ms: pause a for 5s
may pause a b up to 6s
may drop
END
# marked FOLDER DESIGN CLASS: the lines that the page marks so.
marked() {
    sed -n "/<section id=\"design-$2\"/,/<\/section>/s/^<[a-z]* class=\"step $3\" data-line=\"\([0-9]*\)\".*/\1/p" "$1/index.html" | xargs
}
is() { if [ "$1" = "$2" ]; then good; else bad "has '$1', not '$2'"; fi; }
counts() { sed -n "/^TN:$2\$/,/^end_of_record/p" "one/index.lcov/$1.info" | grep -E "^(BR)?DA:($3)," | xargs; }

check "one file gets its report" 0 coverage deposit.fence -o one -j 1
headline='Without faults, 7 of 12 lines run. With faults, 2 more lines run. 3 lines never run, and 2 of 5 requirements are violated.'
says 'Case today: Your tests reach '
says 'never runs'
says 'No test runs lines 12, 13.'
holds one/index.html "In the design "
says 'never true'
holds one/index.html "$headline"
holds_not one/index.html '<script'
is_there one/lines.info
name='the headline counts what the page shows'
is "$(marked one 1 plain)" '10 11 14 16 17 18 22'
is "$(marked one 1 faulty)" '12 13'
is "$(marked one 1 never)" '15 20 21'
is "$(marked one 2 faulty)" '12 13 20 21'
sed -n '/<div class="grid">/,$p' one/index.html | sed '/<\/table>/q' >grid
is "$(grep -c '<li class="harm"' grid) of $(grep -c '<b>R' grid)" '2 of 5'
is "$(grep 'a worker pauses' grid | grep -o '"violated"' | xargs)" 'violated violated'
is "$(grep 'no fault' grid | grep -c '"violated"')" 0

# A side effect in place of the line shows in the trace, so this does not rely on the record that coverage keeps.
for line in 13 21; do
    sed "${line}s/stop/effect \"reached\"/" deposit.fence >marked.fence
    check "line $line does not run without faults" 0 trace marked.fence:compared --only none
    says_not reached
    sed -n '/<section id="design-2"/,$p' one/index.html | sed -n "/data-line=\"$line\"/,/<\/figure>/p" >runs
    holds runs '<svg'
    is_there "one/$(sed -n 's/.*href="\(index.runs[^"]*\)".*/\1/p' runs)"
    name="line $line runs with the faults that the page gives"
    grep -v '^at ' marked.fence >replay.fence
    tr '\n' '~' <runs | sed 's/.*<pre>test //; s/<\/pre>.*/~/; s/&gt;/>/g; s/~  /~/g' | tr '~' '\n' >>replay.fence
    "$fencepost" trace replay.fence:compared >out 2>err
    says reached
done

name='a tracefile counts what ran, for each kind of fault'
is "$(counts 1-today no_fault '13|14|21')" 'DA:13,0 DA:14,1 BRDA:14,0,0,0 BRDA:14,0,1,1 DA:21,0'
is "$(counts 1-today message_lost '13|21')" 'DA:13,1 DA:21,0'
is "$(counts 2-compared own_faults '13|21')" 'DA:13,0 DA:21,1'
name='genhtml reads them without a warning, and has the numbers of the headline'
if command -v genhtml >/dev/null; then
    if genhtml --branch-coverage --show-details -o lcov one/index.lcov/1-today.info >out 2>err; then silent; else bad 'it fails'; fi
    says '9 of 12 lines'
else
    skip 'there is no genhtml'
fi

{ cat deposit.fence && printf 'case mine\n[mine] before a reads db: cut a - db for 2s\n'; } >more.fence
check "a student's further case leaves no line to test" 0 coverage more.fence -j 1
says_not 'No test runs'
sed '/^may /d; s/^node a b/node a b c d/; s/^a, b:/a, b, c, d:/' deposit.fence >large.fence
check "a search that did not finish never says never" 0 coverage large.fence --case today --work 1% -o short -j 1
says 'Not reached: the search did not finish'
says_not 'never run'
is "$(marked short 1 unknown)" '15 20 21'
check "an unknown case" 2 coverage deposit.fence --case compard
complains compared

cat >late.fence <<'END'
fencepost 2
store db = 0
node a
a:
  write db 1
  repeat 2:
    read db as n within 1s
    on timeout:
      read db as m within 1s
      on timeout: go on
may drop
END
check "a line behind the last write is reached, also if it takes two faults" 0 coverage late.fence -v -j 1
says 'Without faults, 3 of 6 lines run. With faults, 3 more lines run'
says 'runs when a message is lost (2 faults)'

cat >branch.fence <<'END'
fencepost 2
case today
case longer
[today]  lock l central ttl 3s token none
[longer] lock l central ttl 1m token none
store db = 0
node a b
a, b:
  acquire l
  read db as n
  read db as again
  if again != n: stop
  write db n + 1
  release l
[longer] at end: expect db = 2
may pause a b up to 6s
END
check "a branch that needs a fault is part of the exercise" 0 coverage branch.fence -o branch -j 1
says '[ ] finds its condition true               hint: a worker pauses'
says '[x] finds its condition false'
name='the cure names the declaration that it changes, and no prediction'
is "$(grep 'What differs' branch/index.html | grep -o 'line [0-9]*')" 'line 5'

grep -v 'compare' deposit.fence >alone.fence
check "a design without a cure stands beside the fix of check" 0 coverage alone.fence -o fixed -j 1
holds fixed/index.html '<h3>The smallest fix for'
sed 's/^case today.*/& until mended/' alone.fence >lesson.fence
check "a lesson gives no fix away" 0 coverage lesson.fence -o lesson -j 1
holds_not lesson/index.html 'smallest fix'
is "$(grep -rl 'if unchanged' lesson/index.*)" ''
printf 'fencepost 2\nnode a\na:\n  wait 1s\n' >idle.fence
check "a file with nothing to check still gets its counts" 0 coverage idle.fence -o idle
complains 'nothing to check'
holds idle/index.html 'protocol.html'
check "a cure that promises less says so" 0 coverage "$tree/scenarios/start/heartbeat.fence" -o terms -j 1
holds terms/index.html 'It no longer promises that two leaders never act at once'
{ cat large.fence && echo 'always: expect db < 100'; } >open.fence
check "a requirement of the file that stays open stands beside the verdict" 0 coverage open.fence --case today --work 1% -j 1
sed '/^$/q' out >verdict
holds verdict 'undecided: always, db < 100'

check "a report pictures the file's own story, and the cure under the same fault" 0 coverage \
    "$tree/scenarios/start/failover.fence" -o story
holds story/index.html "answer only when the standby has the write"
holds story/index.html "and your tests show it"
sed -n '/class="panel first"/,$p' story/index.html | sed '/class="fix"/q' | grep -o 'index.runs/[^"]*' >links
is "$(cd story && xargs grep -l 'after app effects: crash db.1' <../links | sort -u | grep -c .)" 2
name='a requirement has the same label in both columns'
is "$(sed -n '/<h2>Which fault/,/<\/section>/s/.*<b>\(R[0-9]*\) .*has acknowledged is lost.*/\1/p' story/index.html | uniq -c | xargs)" '2 R2'
check "a crash right after a message loses a value, as a later crash does" 0 coverage -v "$tree"/scenarios/lessons/13-*.fence
says '[x] sets a value that a crash then loses'
says_not 'conflicts with'

write_writers
check "the runs of a coverage report share one viewer" 0 coverage writers.fence -o shared
is_there shared/viewer.js
is "$(cat shared/index.runs/*.html | grep -c '<script src="../viewer.js">')" "$(find shared/index.runs -name '*.html' | grep -c .)"
check "those of check stand alone" 1 check writers.fence -o alone
is "$(cat alone/*.runs/*.html | grep -c '<script src=')" 0

lesson=$(echo "$tree"/scenarios/lessons/01-*.fence)
check "a lesson's page without shared proofs" 0 report "$lesson" -o searched
mkdir proofs
export FENCEPOST_PROOFS="$PWD/proofs"
check "coverage saves the proofs of a lesson and of its fix" 0 coverage "$lesson" --designs "$lesson" -o proved
is "$(find proofs -type f | grep -c .)" 2
check "the lesson's page is the same with those proofs" 0 report "$lesson" -o reused
same searched reused
conclude
