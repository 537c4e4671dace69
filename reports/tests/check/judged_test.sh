#!/bin/sh
# SPDX-License-Identifier: MIT
#
# judged_test.sh: SAFE means that everything was judged: counters, unequal links, two leaders and each write.
# And what is right raises no alarm.
# Slow: it checks many designs.
# shellcheck disable=SC2016 # backticks are part of the answers
. sim/tests/outside.sh
. "$tree/reports/tests/check/designs.sh"

design 'case today with lease-check' 'lock l central ttl 30s' 'store db' 'node w1 w2' 'w1:' '  acquire l' '  check l' \
    '  work 40s' '  write db/x 1' 'w2:' '  wait 31s' '  acquire l' '  write db/x 2' 'may crash'
answers "a design with one \`check\` step is told that the model checks at every step" 0
says 'every step checks the lease, and not only line 8.'
sed '/^  check l/d' design.fence >implicit.fence
check "one without that step is not" 0 check implicit.fence -j 1
says_not 'every step checks the lease'

# --- what nothing judges

like uncompared-message-lost ''
answers "--strict=safe does not pass a side effect that nothing judges" 4 --strict=safe
follow 'at end'
answers "the advised line finds the lost message" 1
says 'can break this requirement: "ship" happens at least once'
like uncompared-message-lost '' 'always: expect effect "ship" at most once'
answers "an upper bound says nothing of a side effect that never happens" 4
says 'UNDECIDED, one question: does it matter whether "ship" happens'
follow ignore
answers "a waived side effect is still named" 0 --strict=safe
says 'SAFE: no single fault breaks a rule. The file ignores `effect "ship"`. This is only about one fault at a time'
like uncompared-refund ''
answers "a side effect after a failure is unjudged" 4
follow 'at end'
answers "the advised line finds the order that is paid and refunded" 1
like uncompared-refund '' 'at end: expect orders/1.state = "paid" or effect "refund" at least once' 'may drop'
answers "a lower bound says nothing of a refund too many" 4
says 'UNDECIDED, one question: may a run end with "refund" done 1 time'
says 'effect "refund" once and orders/1.state = "paid"'

two_orders() {
    design 'case today with effect-key' 'node client restart after 1s' 'node shop restart after 1s' 'until 40s' 'client:' \
        '  for id in 1..2:' '    repeat:' '      send shop "order" id id' "$1" 'shop:' '  repeat:' '    receive "order" as m' \
        '    effect "ship" key m.id' '    send client "ack" id m.id' 'at end: expect effect "ship" at least once' 'may drop' \
        'may crash client'
}
two_orders '      break'
{ sed '/may/d; /"ack"/d' design.fence && echo 'may duplicate'; } >repeated.fence
check "at least once does not judge a second order" 4 check repeated.fence
says 'UNDECIDED, 2 questions: does it matter whether "ship" happens every time'
says 'expect effect "ship" at least 2 times'
two_orders "$(printf '%s\n' '      receive "ack" within 5s as a' '      on timeout: continue' '      if a.id = id: break')"
echo 'at end: expect effect "ship" 2 times' >>design.fence
answers "the death for good of the only sender is excused, as that of any last service" 0 --strict=safe
design 'table runs' '  row a done none' '  row b done none' 'node w' 'w:' '  update runs/a set done now' \
    '  update runs/b set done now' 'at end: expect runs/a.done != none' 'may drop'
sed 's/may drop/may duplicate/' design.fence >repeated.fence
check "plain times are compared, so a line about one row leaves nothing open" 0 check repeated.fence
says_not 'Not compared'
with_peer() { # the writes of w are no longer compared, because it needs another node
    awk '/^node w$/ { print "node w p\np:\n  receive \"go\"\n  send w \"ok\""; next } { print }
        /^w:$/ { print "  send p \"go\"\n  receive \"ok\"" }' design.fence >peers.fence
    mv peers.fence design.fence
}
with_peer
sed 's/may drop/may duplicate/' design.fence >repeated.fence
check "a line about one row does not judge its whole column" 4 check repeated.fence
says 'runs.done is written every time'
follow 'at end'
answers "the advised line judges both rows" 1
last_of_many() { # ROUNDS of two writes to row a, and the last line of the program
    design 'table runs' '  row a done none' '  row b done none' 'node w' 'w:' '  let began = wall' "  for i in 1..$1:" \
        '    update runs/a set done began' '    update runs/a set done began' "$2" \
        'at end: expect runs/a.done != none' 'may pause' 'at most 1 faults' 'ignore rule any-start-time'
    with_peer
}
last_of_many 20 '  update runs/b set done began'
answers "a write that nothing judges is found after 40 others" 4
says 'runs.done is written every time'
last_of_many 20 ''
answers "40 writes of which none can be missed are judged" 0 --strict=safe
last_of_many 501 ''
answers "writes that are too many to try do not count as judged" 4
says 'runs.done is written every time'

# --- tables whose keys differ from run to run

# two_rows LINE...: a worker adds two rows whose keys are tokens. If it was slow, it first runs these lines.
two_rows() {
    design 'lock l central ttl 30s' 'table t at db' '  row mine n 1' '  row yours n 2' 'node a' 'a:' \
        '  acquire l as first' '  release l' '  acquire l as second' '  let x = 10' '  let y = 20' '  let m = 1' \
        '  let one = first.token' '  let two = second.token' '  let began = monotonic' '  work 1s' \
        '  if monotonic - began > 2s:' "$@" '  transaction db:' '    insert t/[one] who "alice" amount x' \
        '    insert t/[two] who "bob" amount y' '    update t/mine set n m' '    update t/yours set n 3 - m' \
        '  release l' 'may pause a up to 5s'
}
two_rows '    let x = 20' '    let y = 10'
answers "two rows that swap a value are wrong, although each value occurs once" 1
says 't ends with the right values, but in the wrong rows'
says 't ends with 4 rows, and with the same values in each row'
check "explain says so too" 0 explain design.fence --only 'before a works: pause a for 2s'
says 't: the same values as without faults, but in other rows'
echo 'ignore t.amount' >>design.fence
check "unless that column is ignored" 0 exhaust design.fence
two_rows '    let m = 2'
answers "so are two rows that the file lists" 1
says 'in the wrong rows'
two_rows '    let one = second.token' '    let two = first.token'
check "two rows that only swap their keys are right" 0 exhaust design.fence
linked() { # the key of the second row
    design 'lock l central ttl 10s' 'table log at db' 'table pay at db' 'node a b' 'a:' '  acquire l as g' \
        '  transaction db:' '    insert log/[g.token] who "ann"' "    insert pay/$1 amount 10" '  release l' \
        'b:' '  acquire l' '  release l' 'may pause a up to 1s'
}
linked '[g.token]'
answers "a key that may link two tables is not compared, so it is a question" 4
says 'does it matter which keys the rows of pay get?'
linked ann
answers "but not if only one table has such keys" 0
says_not 'which keys'

# --- long files

after_comments() { # LINE...: a design with these lines after 1,100 comments
    design "$(awk 'BEGIN { for (i = 0; i < 1100; i++) print "# a comment" }')" "$@"
}
after_comments 'store db' 'node w' 'w:' '  write db/x 1' '  read db/x as v' '  if v = 7:' '    effect "mail"' \
    'always: expect effect "mail" at most once'
answers "a requirement far down in a file must be put to the test too" 4
says 'this was not tested'
grep -v '^always' design.fence >untaken.fence
check "a branch far down is named if it never ran" 0 check untaken.fence
says 'branch at line 11'
after_comments 'table orders at db' '  row 1 state "open" due 12h15m' 'node sweeper' 'until 5m' 'sweeper:' \
    '  repeat every 1m:' '    read first orders where state = "open" and due < now as o' '    on failure: continue' \
    '    effect "refund" key o' '    update o set state "closed"' 'may crash sweeper'
answers "faults reach a step far down that first runs after until" 1
after_comments 'case today with effect-key' 'node w' 'w:' '  effect "open" key "1"' '  wait 5s' '  effect "close" key "1"' \
    'rule closed "it is closed in time"' '  after effect "open" within 10s: expect effect "close"' 'may pause up to 3m'
answers "an excused deadline far down has its true line" 0
says 'In some runs, line 1109 was false for longer than its limit'
answers "also in JSON" 0 --json
says '"overdue_lines":[1109]'
after_comments 'lock l redis-nx ttl 30s' 'store db n 0' 'node a b c d' 'a, b, c, d:' '  acquire l' '  read db/n as n' \
    '  work 5s' '  write db/n n + 1 if unchanged' '  release l' 'may pause'
answers "the advice names a busy loop far down" 4 --work 1% -v
says 'Most events come from line 1106,'

# --- counters

relay() { # DECLARATION CONDITION COUNT LINE...
    declaration=$1 condition=$2 count=$3
    shift 3
    design 'case today with effect-key' 'store directory' "$declaration" 'node relay' 'until 30s' 'relay:' \
        '  repeat every 5s:' "    $condition" '    read directory/address' '    on ok: break' "    on failure: $count" \
        '  effect "mail" key 1' 'at end: expect effect "mail" once' "$@"
}
relay 'table failures' 'if (count failures) >= 14: stop' 'insert failures/[next] n 1' 'may crash directory'
answers "a number of rows is a counter" 1
says 'a server restarts'
relay 'table failures' 'if (count failures) >= 14: stop' 'go on' 'may crash directory'
answers "a count that no fault moves changes nothing" 0
says '15s    safe'
like bound-attempt-counter '' 'may crash directory up to 1m'
answers "the bound of a may line stays" 0
says '1m     safe'
like bound-attempt-counter 's/< 25/< 900000000/' 'may crash directory'
answers "a counter that is too far from its limit is undecided" 4
says 'a fault moves a counter towards its limit'
design 'case today with effect-key' 'queue mails lease 10s attempts 20' '  job "m"' 'store directory' 'node w1 w2' \
    'until 20s' 'w1, w2:' '  repeat:' '    claim mails as job' '    read directory/address' '    on failure: continue' \
    '    effect "mail" key job' '    complete job' 'at end: expect effect "mail" once' 'may crash directory'
answers "the attempts of a job are a counter" 1
says 'BROKEN from 3m10s'

# --- links

like equal-links-failover '' 'may pause db.1' 'at most 1 faults' 'net db.1 - db.2 delay 1ms' 'net db.1 - db.3 delay 1ms'
answers "links that the file names keep their delay" 4

# --- two leaders

like uncompared-two-leaders-for-ever '/^store disk1/d; s/disk1/disk2/' 'case today with store-token' \
    'may cut main - spare'
answers "an old leader whose writes are refused does no work" 4
like uncompared-two-leaders-for-ever '/^store/d; s/write disk.\/owner me/work 1s/' 'may cut main - spare'
answers "two leaders without data do harm too" 1
says 'two leaders that both go on working'
check "explain tells of them" 0 explain design.fence --only 'at 1s: cut main - spare for 15s'
says 'main and spare both still lead'

design 'node main spare client' 'until 30s' 'main:' '  lead term 1' '  repeat every 5s: send spare "beat"' 'spare:' \
    '  repeat:' '    receive "beat" within 12s' '    on timeout: break' '  lead term 2' '  repeat:' '    receive "ask"' \
    '    send client "ok"' 'client:' '  send spare "ask"' '  receive "ok"' 'may cut'
answers "a leader that waits for messages is at work" 1

# beside_heartbeat PERIOD: two holders write every 30s for ever, while a third node fills the run with events.
beside_heartbeat() {
    design 'lock l central ttl 10s' 'store da' 'store db' 'node a b h' 'until 1m' 'start b at 1s' \
        'h:' '  let n = 0' "  repeat every $1:" '    let n = n + 1' '    write da/beat n' \
        'a:' '  acquire l' '  keep l' '  repeat every 30s: write da/x me' \
        'b:' '  acquire l' '  keep l' '  repeat every 30s: write db/x me' \
        'ignore da/x' 'ignore da/beat' 'ignore db/x' 'at 3s: pause a for 20s'
}
beside_heartbeat 500ms
check "two leaders are found beside a slow heartbeat" 1 exhaust -k 0 design.fence
beside_heartbeat 5ms
check "and beside a fast one" 1 exhaust -k 0 design.fence
beside_heartbeat 1s
sed 's|write da/beat n|& / (28 - n)|; s/^until 1m/until 25s/' design.fence >cut-short.fence
check "a later error that ends the watch for two leaders early leaves the run undecided" 4 run cut-short.fence

# --- the first line, and the list

like headline-blind-del 's/redis-nx ttl 30s retry 10s/redis ttl 30s/' 'may pause a' 'at most 1 faults'
answers "the release of another's lock is named for a built-in lock" 0
says 'A worker can release the lock that another holds'
like headline-blind-del '' 'may pause a' 'at most 1 faults'
answers "and for a protocol" 0
says 'A worker can release the lock that another holds'
like headline-blind-del '/^case/d' 'may pause a' 'at most 1 faults'
answers "but not for its cure" 0
says_not 'can release'
check "one fact is one requirement" 0 check "$tree/scenarios/start/failover.fence" --case waited
if [ "$(grep -c 'at most once' out)" -eq 1 ]; then good; else bad "it is there more than once"; fi
says '"receipt" happens at least 1 time'

# --- fixes

design 'lock l central ttl 5s' 'store db no conditional writes n 0' 'node a b' 'a, b:' '  acquire l' '  read db/n as n' \
    '  if n = 0: effect "greet"' '  write db/n n + 1' '  release l' 'at end: expect effect "greet" at most once' 'may pause a'
answers "a partial fix is shown" 1
says 'effect "greet" key "request-1"'
says 'Partial fix:'
like fix-transaction-on-redis ''
answers "a script is written as a fix" 1 --fix fixed.fence
check "and it is safe" 0 check fixed.fence --case fixed

# --- no alarm for what is right, and no excuse for what is not

design 'store db balance 100' 'node a' 'a:' '  write db/balance 110' '  on failure: go on' '  effect "receipt"' \
    'at end: expect db/balance >= 100' 'at end: expect effect "receipt" at most once' 'may drop'
answers "two lines that each read one place do not allow a receipt without a deposit" 1
like alarm-one-mirror-is-enough 's/if copies >= 1: effect/retry every 1s: effect/' 'may timeout'
answers "a rule that accepts an ending does not excuse a repeat" 1
says 'repeat a side effect'
like alarm-compare-and-set 's/ if unchanged//; /on conflict/d' 'at end: expect db/visits >= 0' 'may pause a'
answers "nor a lost update" 1
says 'Assumed requirements:'
says 'violated    no update is lost'
conclude
