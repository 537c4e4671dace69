#!/bin/sh
# SPDX-License-Identifier: MIT
#
# result_test.sh: each command judges results as the manual says, `ignore` leaves places out, and the answer says what it left out.
# shellcheck disable=SC2016
. sim/tests/outside.sh

begins() { if head -n 1 out | grep -qF -- "$1"; then good; else bad "does not begin with: $1"; fi; }
# with FILE LINE...: writes more.fence, which has these lines too.
with() {
    file=$1
    shift
    { cat "$file" && printf '%s\n' "$@"; } >more.fence
}

cat >credit.fence <<'END'
fencepost 2
case today
queue jobs lease 10s
  job "credit"
table accounts
  row ann balance 0
node a b
a, b:
  claim jobs within 30s as job
  update accounts/ann set balance balance + 10
  complete job
may crash a b up to 20s
END
twice='before a completes: crash a'
check "run fails a wrong result" 1 run credit.fence --only "$twice"
says 'note: the result is wrong: accounts/ann.balance ends as 20, not 10'
check "a crash before the work is no wrong result" 0 run credit.fence --only 'before a updates: crash a'
says_not 'the result'
check "nor is a worker that never begins" 0 run credit.fence --only 'at 0s: pause a'
says_not 'the result'
sed 's/^case today/& violates right-result/' credit.fence >predicted.fence
check "a case can predict it" 0 run predicted.fence --only "$twice" --json
says '"invariant":"right-result"'
digest=$(sed 's/.*"digest":"\([^"]*\)".*/\1/' out)
check "and that changes no digest" 1 run credit.fence --only "$twice" --json
says "\"digest\":\"$digest\""
check "explain shows the result without faults beside it" 0 explain credit.fence --only "$twice"
says 'accounts/ann.balance: 20 (without faults, it would be 10)'
for search in 'fuzz -n 500' 'exhaust --faults 1'; do
    rm -f found.fence
    # shellcheck disable=SC2086
    check "$search finds it" 1 $search credit.fence -o found.fence
    complains 'accounts/ann.balance ends as 20, not 10'
    holds found.fence 'violates right-result'
    check "and its file replays" 0 run found.fence
done
check "check names both values" 1 check credit.fence
begins 'NOT SAFE: retry that is not idempotent in line 10. One crash of a worker can lead to a wrong result.'
says_not 'add the line `ignore accounts.balance`' # it is the only data

for place in accounts accounts.balance accounts/ann accounts/ann.balance; do
    with credit.fence "ignore $place"
    check "ignore $place" 0 run more.fence --only "$twice"
    says_not 'the result'
done
with credit.fence 'ignore accounts'
check "check says what is ignored" 0 check more.fence
says '`accounts.balance` (ignored)'
with credit.fence 'ignore acounts'
check "an unknown table gets the nearest name" 2 run more.fence
complains "more.fence:13:8:"
complains "did you mean 'accounts'?"
with credit.fence 'ignore accounts.balanse'
check "so does a column" 2 run more.fence
complains "did you mean 'accounts.balance'?"
with credit.fence 'start c at 1s'
check "an unknown node does not start" 2 run more.fence

cat >transfer.fence <<'END'
fencepost 2
case today
store db from 100 to 0
node a
a:
  read db/from as x
  if x = 100:
    write db/from 90 if unchanged
    write db/to 10
may crash a up to 5s
END
check "half-done work heads the answer" 4 check transfer.fence
begins 'UNDECIDED, '
says 'stay half done?'
says 'One crash of a worker can leave work half done'
says 'db/to ends as 0, not 10'
check "--strict=half-done is the default" 4 check transfer.fence --strict=half-done --json
says '"result":"half-done"'
check "--strict does not make it harm" 4 check transfer.fence --strict
check "--strict has no other value" 2 check transfer.fence --strict=half
complains '--strict=safe'
check "a search asks about it too" 4 exhaust transfer.fence --faults 1
says 'may a transfer stay half done?'
sed 's/^case today/& holds and whole-work/' transfer.fence >whole.fence
check "JSON has the released word for half-done work that is harm" 1 check whole.fence --json
says '"text":"HALF DONE'
check "a search fails it if the case names it" 1 exhaust whole.fence --faults 1
sed '/read db/d; /if x/d; s/ if unchanged//; s/^    write/  write/' transfer.fence >repaired.fence
check "work that a restart repairs is safe" 0 check repaired.fence --strict
begins SAFE

cat >cache.fence <<'END'
fencepost 2
lock fill central ttl 10s
store cache
node a b
a, b:
  acquire fill
  work 2s
  write cache/page "rendered"
  release fill
may pause a b up to 20s
END
check "a late write of the only possible value is excused" 0 check cache.fence
begins 'though there can be an overlap'
check "exhaust counts it, and says that it harmed no data" 1 exhaust cache.fence --faults 1 --json
says '"harmed_no_data":true'
sed 's/"rendered"/me/' cache.fence >mine.fence
check "a late write of another value is not" 1 check mine.fence
with mine.fence 'ignore cache'
check "also if that place is ignored" 1 check more.fence

sed 's/^node a b/node w1..w6/; s/^a, b:/w1..w6:/; s/^may .*/may crash w1 up to 1s/' cache.fence >six.fence
check "six workers are not compared" 4 check six.fence
begins 'more than five workers'
printf '%s\n' 'fencepost 2' 'case x' 'table t' '  row r n 0' 'node a b' 'a, b:' '  update t/r set n 1' '  work 1s' >loop.fence
for second in 1 2 3 4 5 6 7; do printf 'at %s00ms: crash %s for 50ms\n' "$second" a "$second" b; done >>loop.fence
check "a result that fewer starts can give is right after many restarts" 0 check loop.fence --work 1%
says_not 'undecided'
sed 's/set n 1/set n n + 1/' loop.fence >counting.fence
check "one that needs them all is not compared" 4 check counting.fence --work 1%
sed '/write/d; /^store/d; s/^may .*/may crash a b up to 1s/' cache.fence >no-data.fence
check "without data the first line claims no more" 0 check no-data.fence
begins 'allow breaks a rule.'
printf '%s\n' 'fencepost 2' 'table t' '  row r n 0' 'node a' 'until 1m' 'a:' '  repeat every 10s:' \
    '    update t/r set n n + 1' 'may drop' >endless.fence
check "a number that grows for ever is not compared" 4 check endless.fence
begins 't.n grows for ever'

printf '%s\n' 'fencepost 2' 'table t' '  row r n 100' 'node a' 'a:' '  update t/r set n n - 10' 'may crash' >debit.fence
check "the answer names a write that a restart repeats" 4 check debit.fence
says 'UNDECIDED, one question: may each start of a worker change t.n again'
printf '%s\n' 'fencepost 2' 'table t' 'node a' 'a:' '  insert t/1 n 1' '  on timeout: effect "refund" key "1"' 'may drop' >refund.fence
check "a side effect that only a handler has is a question" 4 check refund.fence
begins 'UNDECIDED, one question: may a run end with "refund" done 1 time'
for search in 'fuzz -n 50' 'exhaust --faults 1'; do
    # shellcheck disable=SC2086 # a command with its options
    check "$search asks about that side effect too" 4 $search refund.fence
    says '"refund" done 1 time'
done
for line in 'ignore effect "refund"' 'at end: expect effect "refund" at most once'; do
    with refund.fence "$line"
    check "a search does not ask after: $line" 0 fuzz -n 50 more.fence
done
with refund.fence 'ignore refund'
check "ignore with the bare name of a side effect" 2 check more.fence
complains "did you mean 'ignore effect \"refund\"'"
with refund.fence 'ignore one-request'
check "ignore with the bare name of a rule" 2 check more.fence
complains "did you mean 'ignore rule one-request'"
with refund.fence 'ignore rules one-request'
check "ignore with another word in place of rule" 2 check more.fence
complains "did you mean 'ignore rule one-request'"
with refund.fence 'ignore table t'
check "ignore with the kind of a place" 2 check more.fence
complains "leave out 'table'"
with refund.fence 'case x violates wrong-result'
check "the words of the table lead to the names of the rules" 2 run more.fence
complains "did you mean 'right-result'"
check "--strict with a space before its value" 2 check refund.fence --strict half-done
complains 'did you mean --strict=half-done'

cat >renewing.fence <<'END'
fencepost 2
table keys
  as lock owner owner until expires
  row leader owner none expires 0s
node a b
until 10s
may pause
a, b:
  retry every 1s: update keys/leader set owner me expires now + 3s where expires < now
  repeat every 1s: update keys/leader set expires now + 3s where owner = me
END
check "a leader that claimed twice and renews is not stuck" 0 fuzz renewing.fence -j 1 -n 2000 --find right-result --json
says '"findings":0'
sed 's/expires 0s/& window 0/; s/where expires/window window + 3000 &/; s/may pause/may crash/' renewing.fence >blocks.fence
check "a column that only claims raise gets the line that leaves it out" 1 fuzz blocks.fence -j 1 -n 2000
complains 'add the line `ignore keys.window`'
with blocks.fence 'ignore keys.window'
check "with that line, a takeover is no finding" 0 fuzz more.fence -j 1 -n 2000 --json
says '"findings":0'
conclude
