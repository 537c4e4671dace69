#!/bin/sh
# SPDX-License-Identifier: MIT
#
# requirements_test.sh: `check` gives each requirement its state, and the lines that it advises do what it says.
# Slow: it checks many designs.
# shellcheck disable=SC2016 # backticks are part of the answers
. sim/tests/outside.sh
. "$tree/reports/tests/check/designs.sh"

like once-cron-no-lock '' 'may crash'
answers "a side effect for each start stands in the first line" 4
says 'UNDECIDED, one question: may "send report" happen 2 times'
follow always
answers "the line that forbids it makes it harm" 1
says 'violated    "send report" happens at most once'
like once-cron-no-lock '' 'may crash'
answers "JUnit has an error for a question" 4 --format junit
says '<error'
says 'ignore rule one-request'
answers "JSON has the question and the requirements" 4 --json
says '"verdict":"undecided"'
says '"questions":[{"text":"may \"send report\" happen 2 times'
says '"safe_if":["may \"send report\" happen 2 times'
says '"source":"assumed","state":"holds"'
answers "--strict=safe does not pass a question either" 4 --strict=safe
follow ignore
answers "the line that confirms it gives SAFE" 0 --strict=safe
says 'SAFE: '

for change in 'update t/r set n n - 10' 'update t/r set n n + 10' 'insert t/[next] n 1'; do
    design 'table t' '  row r n 100' 'node a' 'a:' "  $change" 'may crash a'
    answers "$change happens for each start" 4
    follow 'at end'
    answers "the advised line forbids a second $change" 1
    says 'crash of a worker can break this requirement'
done

design 'table t' '  row r n 100' 'node a' 'a:' '  update t/r set n n + 10'
answers "a result that holds says that a failed worker may not count" 4
says 'ends as 110, as without faults, or as if a worker that failed had not run'
says_not 'had run again'
echo 'ignore rule one-request' >>design.fence
answers "and that it may count twice, if each start is a request" 0
says 'or as if a worker that failed had not run, or had run again'

design 'table here' '  row ann n 100' 'table there' '  row bob n 0' 'node a' 'a:' '  update here/ann set n n - 10' \
    '  update there/bob set n n + 10' '  on failure: update here/ann set n n + 10' 'may drop a - there' \
    'at end: expect here/ann.n >= 0 and there/bob.n >= 0' 'ignore rule one-request'
answers "an ending that a weak requirement allows is shown" 4
says 'UNDECIDED, 2 questions: may a write of there.n be skipped for good'
says 'May a run end with here/ann.n = 100 and there/bob.n = 10'
follow ignore
answers "such an ending can be confirmed" 0 --strict=safe
sed '/on failure/s/+ 10/+ 20/' design.fence >twice.fence
check "a refund that is too large is harm all the same" 1 check twice.fence

design 'table t at db' '  row x n 0' '  row y n 0' 'node a b' 'may pause a up to 1s' \
    'a:' '  transaction db:' '    update t/x set n 1' '    update t/y set n 1' \
    'b:' '  transaction db:' '    update t/y set n 2' '    update t/x set n 2'
answers "a transaction that a deadlock fails is shown" 4
says 'a transaction fail in a deadlock'
says 'Next: fencepost explain'

# deadlock_in_loop AFTER-NODE HANDLER: the same deadlock, in two rounds of a loop.
deadlock_in_loop() {
    design 'table t at db' '  row x n 0' '  row y n 0' "node a b $1" 'may pause a up to 1s' 'until 1m' \
        'a:' '  repeat 2:' '    transaction db:' '      update t/x set n 1' '      update t/y set n 1' "$2" \
        'b:' '  repeat 2:' '    transaction db:' '      update t/y set n 1' '      update t/x set n 1' "$2"
}
for handler in '' '    on conflict: stop' '    on conflict: break'; do
    deadlock_in_loop '' "$handler"
    answers "a loop is no retry if the conflict leaves it, with '$handler'" 4
    says 'a transaction fail in a deadlock'
done
deadlock_in_loop '' '    on conflict: wait 1s'
answers "a loop that goes on after the conflict is a retry" 0
says_not 'deadlock'
deadlock_in_loop 'restart after 1s' ''
answers "so is a restart" 0
says_not 'deadlock'

design 'store db' 'node a b' 'a: write db/state "active"' 'b: write db/state "cancelled"' 'start b at 1s' 'may delay'
answers "a result that depends on the order of two requests is shown" 4
says 'UNDECIDED, one question: may the order of the workers decide between "cancelled" and "active" for db/state'
follow ignore
answers "any order can be confirmed" 0 --strict=safe
design 'store db' 'lock l central ttl 5s' 'node a b c d' 'a: write db/state "active"' 'b: write db/state "cancelled"' \
    'start b at 1s' 'c, d:' '  acquire l' '  release l' 'may delay up to 2s'
answers "a lock of other workers does not hide that order" 4
says 'UNDECIDED, one question: may the order of the workers decide between "cancelled" and "active" for db/state'

design 'store db x 0 y 0 z 0' 'node a' 'a:' '  write db/x 1' '  write db/y 1' '  write db/z 1' 'may crash a' \
    'at end: expect db/x = db/y' 'at end: expect db/y = db/z' 'at end: expect db/z <= db/x' 'always: expect db/x < 2'
answers "one broken requirement hides no other" 1
says 'violated    at the end, db/x = db/y'
says 'violated    at the end, db/y = db/z'
says 'holds       at the end, db/z <= db/x'
says 'holds       always, db/x < 2'
check "exhaust has the same judge" 1 exhaust design.fence --faults 1
check "fuzz has the same judge" 1 fuzz design.fence --schedules 500
sed 's/^node a/node a restart after 1s/' design.fence >service.fence
check "somebody restarts a service" 0 check service.fence --strict=safe

like headline-extra-row '' 'may drop'
answers "a repeated side effect comes before an extra row" 1
says 'can repeat a side effect: "charge card"'
like dual-write-index '' 'may crash api'
answers "the answer says whether a restart repairs half-done work" 4
says 'A restart would repair it'
says_not 'ignore index'

mail() {
    design 'case today with effect-key' 'table outbox at db' 'node api relay' 'until 10s' 'may crash api relay up to 2s' 'may crash api relay' \
        'relay:' '  repeat every 5s:' '    if some outbox: effect "mail" key 1' \
        'at end: expect effect "mail" at least once' 'api:' "$@"
}
mail '  insert outbox/1 n 1'
answers "a request that was never made, and a dead last relay, excuse the mail" 0
mail '  write orders/1 "paid"' '  insert outbox/1 n 1' 'store orders'
answers "a request that dies part way does not" 1
says 'violated    "mail" happens at least once'

never() { design 'store db n 0' 'node a' 'a:' '  read db/n as n' '  if n > 5: effect "alarm"' '  write db/n 1' 'may drop' "$@"; }
never
answers "a branch that never ran is named" 0
says 'never ran   the handler or branch at line 6'
never 'always: expect effect "alarm" at most once'
answers "a bound on a side effect that never happens is not tested" 4
says 'not tested  "alarm" happens at most once'
never 'always: expect not effect "alarm"'
answers "a prohibition that never breaks holds" 0
never 'rule r "it is set"' '  after effect "alarm": expect db/n = 1'
answers "a rule whose event never happens is not tested" 4
never 'rule r "it is not set"' '  after a reads db/n: expect db/n = 0'
answers "a rule whose event happens is tested" 0
never 'ignore rule right-result' 'ignore rule whole-work' 'ignore rule no-lost-update'
answers "with nothing left to check, it is undecided" 4
says 'no requirement is left'

deliver() {
    design 'queue q lease 5s' '  job "j"' 'node a b' 'a, b:' '  claim q within 20s as job' '  effect "mail"' \
        '  complete job' 'may crash a b' "$@"
}
deliver 'case today violates effect-once'
answers "a prediction without a run that does harm excuses nothing" 1
deliver 'case today violates effect-once' 'before a completes: crash a'
answers "a predicted failure says why its status is 0" 0
says 'only `--strict=safe` exits with 1'
answers "--strict=safe fails a predicted failure" 1 --strict=safe
deliver 'ignore rule effect-once'
answers "at-least-once delivery can be accepted" 0 --strict=safe
says 'ignored     "mail" happens at most once for each key or job'
check "fuzz cannot look for an ignored rule" 2 fuzz design.fence --find effect-once
design 'queue q lease 5s' '  job "j"' 'node a b mailer' 'a, b:' '  claim q within 20s as job' '  complete job' \
    'mailer:' '  effect "mail"' 'may pause a up to 1s'
answers "a side effect without a key does not belong to the jobs of an earlier program" 4 --json
says '"rule":"no-lost-job"'
says_not effect-once

while IFS='|' read -r line message; do
    deliver "$line"
    answers "a slip in: $line" 2
    complains "$message"
done <<'END'
ignore rule efect-once|10:13: error: unknown rule 'efect-once'; did you mean 'effect-once'?
ignore rule|expected the name of a built-in rule
always: expect effect "mial" at most once|did you mean "mail"?
at end: expect effect "mial" at least once|did you mean "mail"?
at end: expect effect "mail" at lest once|did you mean 'least'?
always: expect effect "mail" at least once|write 'at most' here, or use 'at end:'
END
design 'store rule' 'node a' 'a:' '  write rule/x 1' 'ignore rule'
check "a store may still be called rule" 0 run design.fence
never 'always: expect not db/n = 7 or db/n = 8'
check "a not before several conditions gets a warning" 0 run design.fence
complains "this 'not' covers the whole line"
design 'store db n 0' 'node a' 'a:' '  read db/n as n' '  write db/n 1 / n'
answers "an error without any fault exits as in run" 2
says 'ERROR: '

like dual-write-stated ''
for n in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20 21 22 23 24 25 26 27 28 29 30; do
    echo "always: expect db/order != \"$n\"" >>design.fence
done
answers "of many requirements, only the first are listed" 1 --work 5%
says 'more, which -v lists'
says_not 'db/order != "30"'
answers "--verbose has them all" 1 --verbose --work 5%
says 'db/order != "30"'

design 'queue jobs lease 30s' '  job "m"' 'node a b' 'may crash a b' 'at end: expect effect "mail" at least once' \
    'a, b:' '  repeat 3:' '    claim jobs as job' '    complete job' '    effect "mail" key job'
answers "a job that is completed before its work gets the fix of completing it last" 1
says 'complete job, only after the step of line 11'

design 'store out' 'node boss a b' 'may drop' 'always: expect out/a != 2 and out/b != 2' 'boss: send others "go"' \
    'a, b:' '  receive "go"' '  write out/[me] 1'
answers "a computed key needs no requirement for a node that never writes it" 4

design 'table outbox at db' '  row 1 state "new"' '  row 2 state "new"' 'node a b' 'until 10s' \
    'before a effects: pause a' 'may pause a up to 1s' 'a, b:' '  repeat every 5s:' '    transaction db:' \
    '      read first outbox where state = "new" for update skip locked as e' '      effect "publish" key e' \
    '      update e set state "sent"' '    on failure: go on'
answers "a row that is locked by a paused worker is unfinished, and not wrong" 0
conclude
