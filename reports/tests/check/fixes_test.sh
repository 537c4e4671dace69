#!/bin/sh
# SPDX-License-Identifier: MIT
#
# fixes_test.sh: a fix is true and can be built, `explain` gives that of `check`, and the remarks fit the run.
# Slow: it works out many tables, and their fixes.
# shellcheck disable=SC2016
. sim/tests/outside.sh

cat >ticket.fence <<'END'
fencepost 2
case today holds and progress
table tickets at hall
lock counter custom ttl 10s
  to acquire:
    open hall ttl 10s as s
    keep s
    repeat:
      insert tickets/[next] number next of s as mine
      on ok: break
      on timeout: go on
    wait for no tickets where number < mine.number
    hold while s
  to release:
    close s
node a b
a, b:
  acquire counter
  work 2s
  release counter
may drop
END
check "a fix cannot pass by dropping a warning that the case names" 1 check ticket.fence
says "can break the rule 'progress'"
says 'No fix'

cat >inline.fence <<'END'
fencepost 2
case today holds and progress
lock l central ttl 10s token none
store db n 0
node a b
a, b:
  acquire l
  read db/n as n
  if n < 5: write db/n n + 1
  release l
may pause a b up to 20s
at most 1 faults
END
check "a write in a block of one line gets its fix" 1 check inline.fence --fix inline-fixed.fence
says 'if n < 5: write db/n n + 1 if unchanged    (line 9)'
holds inline-fixed.fence 'case fixed holds and progress'
echo 'ignore rule one-request' >>inline-fixed.fence
check "and the file with it is safe" 0 check inline-fixed.fence --case fixed

cat >slow.fence <<'END'
fencepost 2
lock l central ttl 10s token none
node a b
a, b:
  if me = "c": stop
  else: acquire l  # the only one
   within 1m
  work 15s
  release l
may drop
at most 1 faults
END
check "a block of one line is opened for a step after its own" 1 check slow.fence --fix slow-fixed.fence
says 'keep l, right after this step    (line 6)'
holds slow-fixed.fence '    [fixed] keep l'
check "the old case runs as before" 0 trace slow-fixed.fence --case today
grep '^digest' out >after
check "as its digest shows" 0 trace slow.fence
grep '^digest' out >before
same before after

cat >two-keys.fence <<'END'
fencepost 2
case today with store-token
lock l central ttl 10s
store db x 0 y 0
node a b
a:
  acquire l
  if me = "a": read db/x as n
  write db/y n + 1
  release l
b:
  acquire l
  read db/y as n
  work 2s
  write db/x n + 1
  release l
at end: expect db/x != db/y
may pause a up to 20s
at most 1 faults
END
check "and for a step before its own" 1 check two-keys.fence --fix two-keys-fixed.fence
holds two-keys-fixed.fence '    [fixed] fence db'
echo 'ignore rule one-request' >>two-keys-fixed.fence
check "which cures it" 0 check two-keys-fixed.fence --case fixed

fix() { sed -n '/^Fix:/,/^$/p; /^No fix/p; /^The textbook/p' out; }
{ cat inline.fence && echo 'after a reads db/n: pause a for 15s'; } >own.fence
sed 's/^store db/& no conditional writes/' own.fence >hopeless.fence
for file in own.fence hopeless.fence; do
    check "check of $file" 1 check "$file"
    fix >checked
    is_there checked
    eval "check 'explain gives the same answer' 0 explain -v $(sed -n 's/^Next: fencepost explain//p' out)"
    fix >explained
    same checked explained
    says 'The fault of --only ('
    says_not "line $(($(wc -l <"$file") + 1))"
done
check "several faults of --only are numbered" 0 explain -v inline.fence --only 'at 1m: crash b' \
    --only 'after a reads db/n: pause a for 15s'
says 'Fault 2 of --only (after a reads'
sed '/^may /d; /^at most/d; s/^node a b$/node a b c d e f/; s/^a, b:/a, b, c, d, e, f:/' own.fence >crowd.fence
check "past its cap, explain only points to check" 0 explain crowd.fence
says 'Next: fencepost check crowd.fence --case today'
says_not 'Fix:'

sed 's/^store db/& no conditional writes/; s/ token none//' inline.fence >plain.fence
check "a store without conditional writes gets no fix that needs one" 1 check plain.fence
says_not 'unchanged'
says_not 'store-token'
says_not 'fence db'
sed 's/n + 1$/& if unchanged/' plain.fence >wrong.fence
check "a conditional write to it is an error" 2 run wrong.fence
complains "wrong.fence:9:30"
complains 'keep this data in another store'
sed_lines 's/^  read db.*/  fence db\n&/' plain.fence >wrong.fence
check "and so is a fence" 2 run wrong.fence
complains "'fence' needs a conditional write"
sed 's/^case today/& with store-token/' plain.fence >token.fence
check "it compares no tokens" 1 run token.fence --only 'after a reads db/n: pause a for 15s'
complains 'cannot compare tokens'
sed 's/^store db n/store db no/; s|db/n|db/no|' inline.fence >key.fence
check "a key can still be named no" 0 run key.fence
sed_lines 's/^store db .*/&\nstore other n 0/; s|db/n|other/n|; s|^  release l|  read db/[me]\n  write db/[me] 1\n&|' \
    inline.fence | sed 's/^store db .*/store db no conditional writes/' >mixed.fence
check "another store of the file still gets its fix" 1 check mixed.fence
says 'write other/n n + 1 if unchanged'
says_not '1 if unchanged    (line 12)'

cat >monitor.fence <<'END'
fencepost 2
safeguard skip-scan "the monitor skips one scan if it has overslept"
case bug violates no-false-death
rule no-false-death "a worker that is up is not declared dead"
  for d in workers: always: expect not (d is up and nn.my.dead[d] = 1)
node nn d1 d2
group workers = d1 d2
until 90s
workers:
  repeat every 3s: send nn "beat"
nn:
  repeat:
    receive "beat" as m
    let my.seen[m.from] = monotonic
    let my.dead[m.from] = 0
nn.monitor:
  repeat:
    let began = monotonic
    wait 5s
    [skip-scan] if monotonic - began > 10s: continue
    for d in workers:
      if my.seen[d] != none and monotonic - my.seen[d] > 20s: let my.dead[d] = 1
may pause nn up to 40s
END
check "nothing is saved where nothing restarts" 1 check -j 1 --json monitor.fence
says '"result":"harm"'
says_not 'save my.'

cat >guests.fence <<'END'
fencepost 2
lock pen zookeeper ttl 10s
store book
node ann bob
ann, bob:
  if me = "bob": wait 1s
  acquire pen try
  on refused: stop
  write book/[me] 1
  release pen
may crash ann
at most 1 faults
END
name="a worker that comes after the release has not taken over"
"$fencepost" check guests.fence >out 2>err
says 'But nobody takes over from a holder that is gone.'
name="the first line names the fault after which no takeover was seen"
sed 's/^lock pen .*/lock pen advisory/' guests.fence >closes.fence
"$fencepost" check closes.fence >out 2>err
says 'But no takeover was seen after a cut or a hang.'

cat >pair.fence <<'END'
fencepost 2
server db replicas 2 sync 1
table notes at db
node writer
until 1m
writer:
  insert notes/1 text "a"
db.2:
  repeat every 2s:
    ping db.1 within 1s
    on ok: continue
    on failure: go on
    promote db.2
    on ok: stop
    on failure: go on
may crash writer
at most 1 faults
END
check "a promoted standby that cannot confirm is not called missing" 0 check pair.fence
says 'db.2 is promoted and then cannot confirm a write'
says 'configure db.2 async'
sed_lines 's/^    on ok: stop/    on ok:\n      configure db.2 async\n      stop/' pair.fence >alone.fence
check "and the advice works" 0 check alone.fence
says_not 'But '
sed '/^db.2:/,/^may/{/^may/!d;}' pair.fence >unwatched.fence
name="a standby that nobody promotes"
"$fencepost" check unwatched.fence >out 2>err
says 'But no standby takes over'

cat >unhandled.fence <<'END'
fencepost 2
store db done 0
node app
until 10m
app:
  repeat every 20s:
    write db/done 1
    on timeout: continue
at end: expect db/done = 1
may crash db up to 10s
END
check "the example names the error that nothing handled" 1 check unhandled.fence
says 'note: app ended at 0.002s, because line 7 failed with `unreachable`'

cat >janitor.fence <<'END'
fencepost 2
table jobs
  as queue owner worker running state = "busy" done state = "done" or "cancelled"
  row 1 state "ready" worker none
node baker janitor
baker:
  update first jobs set state "busy" worker me where state = "ready" as job
  work 2s
  update job set state "done" where state = "busy"
janitor:
  read first jobs where state = "busy" as old
  on refused: go on
  wait 5s
  read first jobs where state = "busy" as old
  on refused: stop
  update old set state "cancelled"
may pause baker
END
check "a janitor is no old attempt" 1 check janitor.fence
says 'can let somebody end a job that another worker still has.'
says_not 'old attempt'
check "and did not read too early for what its last read saw" 0 explain janitor.fence --only 'after jobs grants baker: pause baker for 10s'
says_not 'too early'
printf '%s\n' 'fencepost 2' 'case today without complete-token' 'queue jobs lease 10s' '  job "j"' 'store out' 'node a b' \
    'a, b:' '  claim jobs as mine' '  work 2s' '  write out/[me] 1' '  complete mine' 'may pause a up to 20s' 'at most 1 faults' >attempts.fence
check "a worker that lost its job is one" 1 check attempts.fence
says 'can let an old attempt finish a job.'

printf '%s\n' 'fencepost 2' 'store price = 1' 'node shop' 'until 1m' 'shop: wait 2s' 'shop.saver:' \
    '  repeat every 10s: write price 2' >saver.fence
check "a run says that a thread had a round due before until" 0 run saver.fence
says 'shop.saver had a round due at 10.000s'
sed 's/^until 1m/until 9s/' saver.fence >later.fence
check "but not of a round after it" 0 run later.fence
says_not 'round due'
conclude
