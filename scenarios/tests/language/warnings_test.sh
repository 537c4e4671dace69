#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Which files get a warning or a note, and which similar ones get none.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

# runs NAME STATUS LINE...: the lines begin at line 5.
runs() {
    title=$1 status=$2
    shift 2
    printf '%s\n' 'fencepost 1' 'case one holds' 'case two holds' 'node a' "$@" >a.fence
    check "$title" "$status" run a.fence
}
warns_once() { if [ "$(grep -c ': warning: ' err)" -eq 1 ]; then good; else bad "does not warn once"; fi; }

runs "a store's token hides a stale write" 0 'store db' 'a: write db 1' 'always: expect db.token never decreases'
complains 'a.fence:7:16: warning: this is the highest token'
warns_once
runs "its value does not" 0 'store db' 'a: write db 1' 'always: expect db never decreases'
silent

runs "an unused variable" 0 'lock redis central ttl 9s' 'a: acquire redis as lock'
complains "a.fence:6:21: warning: variable 'lock' is never used"
complains '^~~~'
for command in 'trace --case one' 'diff --case one --case two' 'explain --case one' 'report -o pages' 'run --json'; do
    # shellcheck disable=SC2086
    check "$command warns once" 0 $command a.fence
    warns_once
done
says '"file_warnings":[{"level":"warning","line":6,"column":21,"text":"variable'

for claim in 'not effect "mial"' 'not effect "mial" once' 'effect "mial" 0 times' 'not a effects "mial"' 'not a repeats "mial"'; do
    runs "expect $claim" 0 'a: effect "mail"' "at end: expect $claim"
    warns_once
    complains 'did you mean "mail"?'
done
runs "an unknown effect that must happen is an error" 2 'a: effect "mail"' 'at end: expect effect "mial" once'
runs "not effect fails when it happens twice" 1 'a:' '  repeat 2: effect "mail"' 'at end: expect not effect "mail"'
runs "an effect of another case" 0 '[one] a: effect "mail"' '[two] at end: expect not effect "mail"'
silent
runs "effects after a colon" 0 'a:' '  repeat 3: effect "r"' '  if 1 = 2: effect "i"' '  else: effect "e"' \
    '  require 1 = 2' '  on refused: effect "o"' 'at end: expect effect "r" 3 times' 'at end: expect not effect "i"' \
    'at end: expect effect "e" once' 'at end: expect effect "o" once'
silent

row='  row 7 s "new" who none ends 0s n 0'
claim='  update mails/7 set s "running" who me where s = "new"'
runs "a table used for jobs" 0 'table mails' "$row" 'a:' "$claim" '  update mails/7 set s "sent"'
complains "a.fence:5:7: note: no rule for jobs watches table 'mails'"
complains "add 'as queue owner who running s = \"running\" done s = \"sent\"'"
runs "the suggested line works" 0 'table mails' '  as queue owner who running s = "running" done s = "sent"' "$row" 'a:' "$claim" \
    '  update mails/7 set s "sent"'
silent
runs "a table used as a lock" 0 'table t' "$row" 'a: update t/7 set who me ends now + 9s where ends < now'
complains "add 'as lock owner who until ends'"
runs "a table named like locks" 0 'table app_locks' 'a: insert app_locks/x who me'
complains "add 'as lock owner who'"
runs "jobs without an owner" 0 'table MailJobs' "$row" 'a: update MailJobs/7 set s "done"'
complains 'set COLUMN to me'
for table in orders job_results blocks; do
    runs "plain data in $table" 0 "table $table" "$row" "a: update $table/7 set s \"paid\" who me n n + 1 where n = 0"
    silent
done

runs "a trigger names the nearest event" 2 'table t' "$row" 'a: update t/7 set n 1' 'before a deletes t: pause a for 1s'
complains "the nearest one that happens is 'before a updates t/7'"
runs "a trigger with the wrong verb" 2 'table t' "$row" 'a:' '  work 1s' '  update t/7 set n 1' 'after a writes t/7: crash a'
complains "'after a updates t/7'"

for fault in crash:crashes pause:pauses; do
    runs "${fault%:*} of a machine strikes all its services" 0 'table t at zk' 'store s at zk' 'store far' 'a: work 5s' \
        "at 1s: ${fault%:*} zk for 1s" "may ${fault%:*} zk" "at end: expect t ${fault#*:}" \
        "at end: expect s ${fault#*:}" "at end: expect not far ${fault#*:}"
    silent
done
runs "a node's name still means its program" 0 'store s at a' 'a: work 5s' 'at 1s: crash a' 'at end: expect not s crashes'
silent
runs "a node without a program" 0 'store s at a' 'at 1s: crash a' 'at 2s: expect not s crashes'
complains "does not stop 's'"
for fault in 'may drop a -> a' 'may delay a - b' 'may cut b -> a' 'at 1s: cut a - b for 1s'; do
    runs "$fault, where no message goes" 0 'node b' 'store s' 'a, b: write s me' "$fault"
    complains "a.fence:8:1: warning: no message goes this way"
    runs "$fault, where a ping goes" 0 'node b' 'a:' '  wait 1s' '  [two] ping b' "$fault"
    silent
done
runs "a link to a service" 0 'store s' 'a: write s me' 'may drop a -> s'
silent

for mode in random per-owner; do
    dice="case dice without monotonic-token with token $mode holds"
    for lock in 'redis ttl 9s' 'central ttl 9s token none'; do
        runs "$mode tokens and $lock" 0 "$dice" "lock l $lock" 'a: acquire l'
        complains "a.fence:5:40: warning: 'with token $mode' is about fencing tokens"
        warns_once
    done
    runs "one lock gives $mode tokens" 0 "$dice" 'lock l redis ttl 9s' 'lock m central ttl 9s' 'a:' '  acquire l' '  acquire m'
    silent
done

for line in 'table t replicas 3' 'queue q lease 9s replicas 3' 'lock l redis ttl 9s replicas 1' 'a: promote db.2' \
    'a: demote db.1' 'at 5s: promote db.2' 'may demote db.1' 'promote db.2'; do
    runs "replicas belong to a server: $line" 2 "$line" 'table jobs at db' 'at 1s: crash jobs'
    complains "'server db replicas 2'"
done
runs "the words of replicas are free as names" 0 'store replicas' 'node patroni promote' \
    'a, patroni, promote: write replicas 1' 'at 5m: restore replicas to 4m'

for word in server rule gate; do
    runs "a node may be named $word" 0 "node $word" "$word a:" '  work 1s'
done
runs "a column named within stays a column" 0 'table t' 'a: insert t/1 n 1 within 1ms' 'at end: expect not a failed timeout'
complains "put a comma before it"
warns_once
runs "after a comma it is a time limit" 0 'table t' 'a: insert t/1 n 1, within 1ms' 'at end: expect a failed timeout'
silent

# steps NAME STATUS STEPS [LINES]: the steps begin at line 8.
steps() { runs "$1" "$2" 'table t at db' '  row x n 1' 'a:' "$(printf '%b' "$3" | sed 's/^/  /')" "$(printf '%b' "${4:-}")"; }
warned() {
    steps "a warning: $1" 0 "$2"
    complains "$1"
    warns_once
}
unwarned() {
    steps "$1" 0 "$2" "${3:-}"
    silent
}
hinted() {
    steps "a hint: $1" 2 "$2" "${3:-}"
    complains "$1"
}

resigns='wait 1s\nlead\nupdate t/x set n 2\nwait 1s\nresign\nwait 10s'
for line in 'at 5s: expect a leads' 'at end: expect a leads' 'rule r "r"\n  at end: expect a leads'; do
    steps "leads is still true after the node has resigned" 0 "$resigns" "$line"
    complains "'leads' means 'has begun to lead'"
    warns_once
done
for line in 'at 5s: expect a takes-lead' 'at 0s: expect not a holds leadership\nwithin 2s: expect a leads' \
    'rule r "r"\n  after a leads within 2s: expect a resigns'; do
    unwarned "the event is clearly meant: $line" "$resigns" "$line"
done

for step in 'update first t set n 2' 'update t/x set n 2' 'read t/x'; do
    steps "a refused $step leaves none" 0 "read t/x as j\n$step where n = 9 as j\non refused: go on\nupdate j set n 3" \
        'at end: expect t/x.n = 1'
    says "in line 11, because the variable holds no row"
done
steps "a closed session can be closed, but not used" 0 \
    'open db ttl 9s as s\nclose s\nclose s\ninsert t/y n 1 of s\non refused: keep s'
says "in line 12, because the session is not open"

warned "skips this line" 'transaction db:\n  delete t/x\n  on failure: go on'
unwarned "a transaction handles a step that is no statement" 'transaction db:\n  read t/x for update\n  ping t\n  on failure: go on'
warned "keeps no lock" 'read first t for update skip locked'
warned "write t/[next]" 'insert t/next n 1'
warned "write t/[k]" 'let k = 1\ninsert t/k n k'
for loop in 'repeat 2' 'for i in 1..3'; do
    warned "stops the 'keep'" "read t/x\n$loop:\n  open db ttl 9s as s\n  keep s"
done
unwarned "a new session after close" 'read t/x\nrepeat 2:\n  open db ttl 9s as s\n  keep s\n  close s'
unwarned "a new session after a loss" 'open db ttl 9s as s\nkeep s\nread t/x\non lease-lost: open db ttl 9s as s'
warned "belongs to an earlier step" 'read t/x\n[one] delete t/x\non ok: stop'
warned "belongs to the whole program" '[one] delete t/x\non refused: stop\nwork 1s'
warned "this 'else'" 'if 1 = 2: stop\n[one] if 1 = 3: stop\nelse: read t/x'
unwarned "alternatives share a handler" '[one] read t/x\n[two] delete t/x\non ok: stop'
unwarned "a rule names what only --without writes" 'read t/x\n[-g] write s/y 1\n[-g] insert t/y n 1' \
    'store s\ngate g "g"\nrule r "r"\n  always: expect s/y = none or t/y.n = none'
check "and it breaks then" 1 run --without g a.fence

hinted "did you mean 'down'" 'read first t by n desc'
hinted "put it in parentheses" 'if count t where n = 1 >= 2: stop'
hinted "write TABLE/[j]" 'let j = 5\nupdate j set n 3'
hinted "'close' ends it" 'open db as s\nrelease s'
hinted "write w1..w5" 'for w in w5..w1: stop'
hinted "write a.my.leads here" 'let my.leads = 1' 'rule r "r"\n  always: expect a.leads = 1'
hinted "did you mean 'ttl'" 'acquire l' 'lock l p\nprotocol p "p"\n  ttl DURATION = 3s\n  to acquire: hold for tll'

check "the library has no warnings" 0 run --dry "$tree/scenarios"
silent
runs "a renewal that is due too late" 0 'lock l redis ttl 30s renew 1m' 'a: acquire l'
complains "the lease of 'l' ends before its first renewal"
warns_once
cat >columns.fence <<'EOF'
fencepost 2
case today holds
table leases
  as lock owner who until expires
  row main who none ends 0s
node a
a:
  update leases/main set who me ends now + 10s where ends < now
EOF
check "an 'as' line names a column that nothing else has" 0 run columns.fence
complains "columns.fence:4:27: warning: no row or statement has the column 'expires'; after 'until', name the column"
sed 's/until expires/until ends/' columns.fence >named.fence
check "an 'as' line names the columns that the statements use" 0 run named.fence
silent

cat >expiry.fence <<'EOF'
fencepost 2
table seen
  expire at ends
node a
a:
  insert seen/k ttl now + 1h
EOF
check "'expire at' names a column that nothing else has" 0 run expiry.fence
complains "expiry.fence:3:13: warning: no row or statement has the column 'ends', so no row expires"
sed_lines 's/at ends/at ttl\n  row old ttl 30s/' expiry.fence >past.fence
check "a declared row would expire before the run begins" 0 run past.fence
complains "past.fence:3:13: warning: row 'seen/old' expires at once"
sed 's/ttl 30s/ttl 12h30s/' past.fence >future.fence
check "a declared row expires during the run" 0 run future.fence
silent
sed 's/now + 1h/1h/' future.fence >constant.fence
check "a statement gives a length where the time belongs" 0 run constant.fence
complains "constant.fence:7:3: warning: this row expires at once"

# leases NAME CASE-LINES STEP...: the case lines are separated by semicolons. The steps follow an `acquire`.
leases() {
    title=$1 cases=$2
    shift 2
    {
        echo "$cases" | tr ';' '\n'
        printf '%s\n' 'lock vip central ttl 10s' 'store db' 'node w' 'w:' '  acquire vip' "$@" '  write db 1'
    } >lease.fence
    check "$title" 0 run lease.fence
}
idle="warning: this 'check' lets an expired lease pass"
leases "'check' without lease-check" 'fencepost 2;case a;case b' '  check vip'
complains "lease.fence:9:3: $idle"
warns_once
leases "'check' if another case has lease-check" 'fencepost 2;case a;case b with lease-check' '  check vip'
silent
leases "'check' in language 1, which has lease-check" 'fencepost 1;case a holds' '  check vip'
silent
leases "'check' in language 1 without it" 'fencepost 1;case a without lease-check holds' '  check vip'
complains "$idle"
leases "'check' that stands only with lease-check" 'fencepost 2;case a' '  [lease-check] check vip'
silent

dead="warning: this handler never runs"
lost='  on lease-lost: stop'
leases "'on lease-lost' without a safeguard" 'fencepost 2;case a' '  keep vip' '  work 1s' "$lost"
complains "lease.fence:10:3: $dead"
leases "'on lease-lost' with stop-on-loss" 'fencepost 2;case a;case b with stop-on-loss' '  keep vip' '  work 1s' "$lost"
silent
leases "'on lease-lost' with stop-on-loss, but without 'keep'" 'fencepost 2;case a with stop-on-loss' '  work 1s' "$lost"
complains "$dead"
leases "'on lease-lost' with lease-check" 'fencepost 2;case a with lease-check' '  work 1s' "$lost"
silent
leases "'on lease-lost' only in the case without lease-check" 'fencepost 2;case a with lease-check;case b' '  work 1s' \
    '  [b] on lease-lost: stop'
complains "$dead"
leases "'on lease-lost' that drain-first can cause" 'fencepost 2;case a with drain-first' '  write db 2 for vip' "$lost"
silent
leases "the same, if the case does not name it" 'fencepost 2;case a' '  write db 2 for vip' "$lost"
complains "$dead"
leases "'on lease-lost' that 'raise' causes" 'fencepost 2;case a' '  raise lease-lost' '  on lease-lost: go on'
silent
leases "'on lease-lost' with another error" 'fencepost 2;case a' '  write db 2' '  on lease-lost, timeout: stop'
silent
printf '%s\n' 'fencepost 2' 'lock vip etcd' 'node w' 'w:' "$lost" '  acquire vip' '  keep vip' '  work 1s' >wide.fence
check "'on lease-lost' for a whole program, with a protocol" 0 run wide.fence
complains "wide.fence:5:3: $dead"

runs "'every' whose period ends with the run" 0 'a: wait 3m' 'every 2m..5m: pause a for 1s' 'until 2m'
complains "a.fence:6:1: warning: this fault never happens"
warns_once
says_not "with this seed"
runs "'every' that some seed lets strike" 0 'a: wait 3m' 'every 119s..5m: pause a for 1s' 'until 2m'
silent
runs "'every' that strikes in another case" 0 'a: wait 3m' 'every 2m: pause a for 1s' '[one] until 1m' '[two] until 3m'
silent

printf '%s\n' 'fencepost 2' 'lock vip central ttl 10s' 'store db' 'node v w' 'v:' '  acquire vip' '  work 12s' \
    '  check vip' '  write db me' 'w:' '  acquire vip' '  write db me' >skipped.fence
check "explain says why a 'check' did not stop the worker" 0 explain skipped.fence
says "check skipped: lease-check is off"

conclude
