#!/bin/sh
# SPDX-License-Identifier: MIT
#
# claims_test.sh: an explanation shows the cause, and an answer claims only what was tried.
# Slow: it searches most of the files in its folder.
# shellcheck disable=SC2016 # the backticks are those of the answers
. sim/tests/outside.sh
cp "$tree"/reports/tests/claims/*.fence .

complains_not() { if grep -qF -- "$1" err; then bad "complains: $1"; else good; fi; }
begins_with() { if head -n 1 "$1" | grep -q -- "^$2"; then good; else bad "$1 does not begin with: $2"; fi; }
has_row() { if tr -s ' ' <out | grep -qxF -- " $1"; then good; else bad "has no row '$1'"; fi; }

# --- an explanation has no gaps ---

check "the reaper that put the job back is shown" 0 explain explain-omits-reaper.fence
says 'tasks changes tasks/j for reaper   <- it sets running=0'
check "each side effect that a rule counted is shown" 0 explain explain-omits-first-effect.fence
says '1.000s  m2 causes the side effect "task"'
says '10.000s  m1 causes the side effect "task"'
check "the insert that a script has read is shown" 0 explain explain-omits-second-insert.fence
says 'queued adds queued/tick for w2'
check "the delete that lets an insert succeed is shown" 0 explain explain-omits-the-deciding-delete.fence
says 'log deletes log/4 for cleaner'
check "--case does not change which case is the file's own fix" 0 explain own-fix-is-judged-alone.fence --case bug
says_not 'can still do harm'
check "a fault of the file is listed beside a found one of the same moment" 1 fuzz -j 1 -n 500 own-fault-at-same-time.fence
complains 'fault: a pauses for 10s'
complains 'fault: b pauses'
check "the word 'line' in a user's text names no line" 1 fuzz -j 1 -n 500 word-line-in-a-name.fence -o line-found.fence
says_not 'that of the found'
check "--with warns of a safeguard that changes nothing" 1 run effect-key-does-nothing.fence --with effect-key
complains 'changes nothing: no side effect has a `key`'
check "an option with the name of a command points to that command" 2 run effect-key-does-nothing.fence --trace
complains '`fencepost trace`'

cat >rounds.fence <<'END'
fencepost 2
case bug violates small
rule small "x stays small"
  always: expect db/x != 9
store db
node counter late
counter:
  repeat 4:
    wait 1s
    write db/beat 1
late:
  wait 10s
  write db/x 9
END
check "the rounds of a loop that changed data are shown or counted" 0 explain rounds.fence
says 'db stores db/beat = 1 for counter   <- left out: 3 more writes by this line, from 1.002s to 3.008s'
says_not 'changed no data'
sed_lines 's|write db/beat 1|read db/beat as n\n    write db/beat n + 1|; s/^store db/& beat 0/' rounds.fence >counts.fence
check "rounds that write different values are each shown" 0 explain counts.fence
for n in 1 2 3 4; do says "db stores db/beat = $n for counter"; done

cat >clock.fence <<'END'
fencepost 2
case behind without safe-clock with lease-check clock wall violates no-stale-write
case right with lease-check
lock l central ttl 10s
store db
node a b
a:
  acquire l
  work 15s
  check l
  write db/x me
b:
  wait 1s
  acquire l
  write db/x me
at 5s: wall a jumps -30s
END
check "a lease check says why it passed" 0 explain clock.fence
says 'a checks its lease on l   <- a finds the lease valid, because its wall clock is 30s behind'
check "a case that holds shows the check that stopped the old holder" 0 explain clock.fence --case right
says 'l ends the expired lease of a'
says 'a gets the error "lease-lost"'

cat >guarded.fence <<'END'
fencepost 2
table jobs
  row j owner none result none
node a b
a, b:
  if me = "b": wait 5s
  update jobs/j set owner me
  work 1s
  update jobs/j set result me where owner = me
  on refused: stop
at 500ms: pause a for 10s
END
check 'a case that holds by its own `where` shows the refusal, and the write behind it' 0 explain guarded.fence
says 'jobs changes jobs/j for b   <- it sets owner=b'
says 'jobs rejects the request of a for jobs/j'

check "a fix of the file is not followed by: no fix was found" 0 explain no-fix-after-own-fix.fence
says 'The case cure fixes this run, but these can still do harm in it: a worker pauses'
says_not 'No fix was found'

# --- an answer claims only what was tried ---

check "a window does not claim that longer faults are harmless" 1 fuzz must-be-under.fence -j 1
complains '4.999s to 7.002s is enough'
check "the length of a fault lies within its window" 1 fuzz longer-jump-is-enough.fence --case bug -j 1
complains_not '(2ms is enough'
check "an overlap says that one fault can do harm" 1 fuzz harm-only-with-other-faults.fence --find single-holder --seed 2 -j 1
complains 'which does no harm in this run, although a single fault can'
check "another fault is listed under a rule that its command shows" 1 fuzz also-names-another-rule.fence -n 1500 -j 1
complains_not 'This violates right-result'
check "a fault of the file that the finding does not need is marked" 1 fuzz finding-keeps-unneeded-fault.fence -j 1
complains 'stepped by -30s (not needed)'
sed 's/^case behind .*/case behind without safe-clock with lease-check clock wall/' clock.fence >own.fence
check "one that it needs is not" 1 fuzz own.fence --case behind --find no-stale-write -j 1
complains 'stepped by -30s'
complains_not 'not needed'
check "a quiet search names the lines that limited it" 0 fuzz fuzz-hides-may-lines.fence -n 1000 -j 1
says 'only faults that the `may` and `at most` lines allow'
check "a line whose condition ran has run" 0 fuzz line-never-ran.fence -n 100 -j 1
says 'The branch at line 5 never ran'
check "a file without messages has no rows for them" 0 check line-never-ran.fence -j 1 -v
says_not 'a message is'
{ cat line-never-ran.fence && echo 'at most 2 faults'; } >two.fence
check "samples of at most two faults do not claim three" 0 check two.fence -j 1
says '  2 faults, sampled'
{ cat line-never-ran.fence && printf 'may pause\nat most 1 pause\n'; } >one.fence
check "samples that never had two faults claim nothing" 0 check one.fence -j 1
has_row '2 or 3 faults, sampled not tried'
check "JSON has the caveats of a fix" 1 check fix-caveat-missing-in-json.fence --json -j 1
says '"caveats":["But a write of acct.bal may be skipped for good'
check "a fix speaks of no lock if the file has none" 1 check fix-speaks-of-a-lock.fence -j 1
says 'if unchanged'
says_not 'hold the lock'
check "a lost write has the time of the promotion" 0 run lost-ack-wrong-time.fence
says '10.002s  app'
check "a node's name in a row gets its quotes" 2 run row-cannot-name-a-node.fence
complains 'needs quotes: "d1"'
check "a server is called by its own name" 1 fuzz table-named-as-server.fence -n 2000 -j 1
complains 'fault: pg crashes'
complains_not 'flows crashes'
check "also in an explanation, and once for all its tables" 0 explain table-named-as-server.fence --only 'at 4ms: crash pg for 5s'
says 'pg crashes for 5s   <- '
if [ "$(grep -c 'crashes for' out)" -eq 1 ]; then good; else bad "tells the crash twice"; fi

# --- split-brain and overlap ---

check '`run` names the most serious violation first' 0 run and-then-comes-first.fence
says 'violates one-leader-per-term, single-grant and single-holder; the case predicts only single-holder'
check '"and then" is never first' 0 trace and-then-comes-first.fence
says_not 'and then'
check "so does the page" 0 report and-then-comes-first.fence -o pages
grep -o '<li class="broken">[a-z -]*' pages/and-then-comes-first.html >rules
begins_with rules '<li class="broken">one-leader-per-term'
check "an overlap is no split-brain" 0 fuzz correct-design-fails-split-brain.fence --find split-brain -n 3000 -j 1
says 'A harmless overlap of an old and a new holder is not reported'
check "it is called an overlap if both are asked for" 1 fuzz correct-design-fails-split-brain.fence -n 500 -j 1 \
    --find split-brain --find single-holder
begins_with err 'Overlap in case'
check "a search for harm passes it" 0 fuzz correct-design-fails-split-brain.fence --find harm -n 500 -j 1
check "a correct lease has no two leaders" 0 fuzz correct-design-fails-split-brain.fence --find two-leaders -n 3000 -j 1
check "an even split has" 1 fuzz and-then-comes-first.fence --case half --find two-leaders -j 1
begins_with err 'SPLIT-BRAIN'
check "a file in which nothing leads is refused" 2 fuzz line-never-ran.fence --find two-leaders
sed 's/small/two-leaders/' rounds.fence >named.fence
check "the user's own rule of that name wins" 1 fuzz named.fence --case bug --find two-leaders -j 1
complains 'violates two-leaders'

cat >forgets.fence <<'END'
fencepost 2
case forgets without durable-grant with store-token
lock l central ttl 10s
store db
node a b
may pause a b
may crash l
a, b:
  acquire l
  work 6s
  write db/x me
  release l
END
check "a cell tells an overlap from a split-brain" 0 check forgets.fence -j 1
has_row 'a worker pauses 30s overlap (only pause tried)'
has_row 'a server restarts 30s no harm: split-brain'
says 'though there can be a split-brain'

# --- a fixed case answers first for its bug ---

cat >mail.fence <<'END'
fencepost 2
case today violates no-stale-write
case fenced with store-token
case checked with lease-check
lock l central ttl 10s
store db
node a b
may pause a b
may crash a b
a, b:
  acquire l
  work 2s
  effect "mail" key me
  write db/x me
  release l
[today] at 1s: pause a for 20s
END
check '`check` says of each case whether its bug is gone' 1 check mail.fence -j 1
says "The bug that 'fenced' should fix (no-stale-write) is gone"
says "The bug that 'checked' should fix (no-stale-write) is still there"
check "a search that is not complete does not say so" 1 check mail.fence --case fenced -j 1 --work 1% --json
says '"bugs_to_fix":[{"rule":"no-stale-write","state":"undecided"'
cat >restored.fence <<'END'
fencepost 2
case today with store-token violates token-order
case fixed with store-token lease-check
lock l central ttl 10s
store db
node a b
may crash a b
a, b:
  acquire l
  work 2s
  effect "mail" key me
  write db/x me
  release l
[today] at 1s: restore l to 0s
END
check "a bug is not gone if the fault that shows it has no row" 1 check restored.fence --case fixed -j 1
says 'should fix (token-order) is still there'
check '`fuzz` searches on for the bug' 1 fuzz mail.fence --case fenced -j 1
begins_with err 'The reported failure is gone: with the patch, the run of case today no longer violates no-stale-write. It was not found in 5,000'
complains 'violates effect-once'
check "and shows it if it is still there" 1 fuzz mail.fence --case checked -j 1
begins_with err 'Case checked violates no-stale-write'
{ cat mail.fence && echo '[checked] after a effects: crash a for 1s'; } >broken.fence
check "also if the case's own run breaks another rule" 1 fuzz broken.fence --case checked -j 1
begins_with err 'Case checked still has the bug that it should fix'

# --- the last screen ---

export COLUMNS=80
check "a long answer ends with a line for each design" 0 check verdict-scrolls-away.fence -j 1
begins_with out 'NOT SAFE'
tail -n 3 out | tr -s ' ' | cut -d ' ' -f 1-3 >last
printf 'advisory: NOT SAFE\nlocal-check: NOT SAFE\nfenced: SAFE under\n' >wanted
same last wanted
has_row 'one fault up to advisory local-check fenced'
has_row 'a worker pauses 30s STALE 9.003s+ STALE 9.003s+ overlap'
has_row '6 other kinds (see -v) 30s safe safe safe'
check "a short one does not" 0 check line-never-ran.fence -j 1
says_not 'today:'
check '`list` wraps' 0 list rules faults
if [ -z "$(awk 'length > 80' out)" ]; then good; else bad "has long lines"; fi
check "but not a protocol, which people copy" 0 list redis-nx
grep -v '^# No test compares' out >printed
same printed "$tree/scenarios/protocols/redis-nx.fence"
conclude
