#!/bin/sh
# SPDX-License-Identifier: MIT
#
# edits_test.sh: a fix keeps the program working, and can add a transaction, a row lock or a key, or move a release.
# Slow: it works out many tables, and their fixes.
# shellcheck disable=SC2016
. sim/tests/outside.sh

# cures NAME STATUS FILE CHANGE [LINE]: check prints this change, and the file that it writes has no harm or half-done
# work. The line answers a question that has nothing to do with the fix.
cures() {
    rm -f fixed.fence
    check_long "$1" "$2" check -j 1 "$3" --fix fixed.fence
    says "$4"
    echo "${5:-}" >>fixed.fence
    check_long "$1, and is then safe" 0 check -j 1 fixed.fence --case fixed
}

ends_with() {
    echo "[fixed] at end: expect $1" >>fixed.fence
    check "without faults, the fix ends with $1" 0 run fixed.fence --case fixed
}

cat >task.fence <<'END'
fencepost 2
store db task "new"
node a b
a, b:
  read db/task as t
  if t != "done":
    write db/task "running"
    effect "start agent"
    work 20s
    write db/task "done"
may crash a up to 5s
at most 1 faults
END
check_long "a key that all attempts share removes all harm" 1 check -j 1 task.fence
says 'effect "start agent" key "request-1"'
# A side effect that has a key gets no other, so here only the writes can be edited.
sed 's/effect "start agent"/& key me/' task.fence >keyed.fence
check_long "only the first write after a read is made conditional" 1 check -j 1 keyed.fence --fix fixed.fence
says '"running" if unchanged'
ends_with 'db/task = "done"'
sed 's/write db.task "running"/if t = "new": &/' keyed.fence >branch.fence
sed 's/"new"/0/; s/"running"/1/; s/"done"/2/' branch.fence >numbers.fence
for file in branch.fence numbers.fence; do
    check_long "an edit after which the task of $file is never done is no fix" 1 check -j 1 $file
    says 'not tested here'
    says_not 'Fix:'
    says_not 'Partial fix'
done

cat >poll.fence <<'END'
fencepost 2
lock billing central ttl 30s
store db due 1
node a b
a, b:
  repeat 2:
    acquire billing
    read db/due as due
    if due > 0:
      effect "charge card"
      write db/due due - 1
    release billing
may crash a up to 5s
at most 1 faults
END
check_long "a loop that polls for one request gets a key" 1 check -j 1 poll.fence
says 'effect "charge card" key "request-1"'
sed 's/due 1$/due 3/' poll.fence >several.fence
check_long "a loop that serves several requests gets no key that they would share" 1 check -j 1 several.fence
says_not 'request-1'

# Prints a scenario in which two nodes run the steps of standard input.
on_accounts() {
    cat <<END
fencepost 2
table accounts at db
  row ann balance 100
  row bob balance 0
node a b
a, b:
$(cat)
may crash a up to 5s
at most 1 faults
ignore rule one-request
END
}

on_accounts >transfer.fence <<'END'
  update accounts/ann set balance balance - 10
  # the other half
  update accounts/bob set balance balance + 10
END
cures "half a transfer gets a transaction" 4 transfer.fence 'transaction db: around this write and those up to line 9'
ends_with 'accounts/bob.balance = 20'
on_accounts <<'END' | sed_lines 's/^fencepost 2$/&\ncase today\ncase other/' >cases.fence
  update accounts/ann set balance balance - 10
  update accounts/bob set balance balance + 10
  [other] transaction db:
    update accounts/ann set balance 1
    update accounts/bob set balance 2
END
check_long "a fix leaves the blocks of other cases alone" 4 check -j 1 cases.fence --case today
says 'those up to line 10'
says_not 'those up to line 13'
sed_lines 's/^  row bob/table others at far\n&/; s/accounts.bob/others\/bob/' transfer.fence >apart.fence
check_long "two databases share no transaction" 4 check -j 1 apart.fence
says_not 'Fix:'
says_not 'one transaction'

cat >store.fence <<'END'
fencepost 2
case today with store-token
lock bank central ttl 30s
store db from 100 to 0
node a b
a, b:
  acquire bank
  fence db
  read db/from as x
  read db/to as y
  write db/from x - 10
  write db/to y + 10
  release bank
may crash a up to 5s
at most 1 faults
END
check_long "a store has no transactions, so it gets only advice" 4 check -j 1 store.fence
says 'Try one transaction around the writes of lines 11 and 12'

on_accounts >both.fence <<'END'
  read accounts/ann as x
  update x set balance x.balance - 10
  on failure: stop
  update accounts/bob set balance balance + 10
  on failure: stop
END
cures "a write in the new transaction gets its condition too" 1 both.fence 'where balance = x.balance' \
    'ignore rule no-skipped-work'
holds fixed.fence '[fixed] on failure: stop'

cat >inline.fence <<'END'
fencepost 2
table inbox at db
table ledger at db
  row revenue total 0
node a b
a, b:
  insert inbox/m1 seen 1
  on refused: go on
  on ok: update ledger/revenue set total total + 70
    where total < 1000
may crash a up to 5s
at most 1 faults
END
cures 'a write after `on ok:` joins the transaction' 4 inline.fence 'transaction db:'
ends_with 'ledger/revenue.total = 70'

cat >inbox.fence <<'END'
fencepost 2
queue events lease 30s
  job "m1"
table inbox at db
table ledger at db
  row revenue total 0
node a b
a, b:
  repeat:
    claim events as m
    insert inbox/[m] seen 1
    on ok:
      update ledger/revenue set total total + 70
      on failure: continue
      complete m
      on failure: go on
    on refused: complete m
    on failure: continue
at end: expect ledger/revenue.total = 70
until 2m
may crash a b up to 5s
at most 1 faults
END
cures "an inbox completes its job only after the commit" 1 inbox.fence 'transaction db:'
holds fixed.fence '[fixed] on ok:'

cat >release.fence <<'END'
fencepost 2
lock order central ttl 30s
table orders at db
node a b
a, b:
  acquire order
  transaction db:
    if no orders where paid = 1:
      insert orders/[me] paid 1
    release order
    work 2s
always: expect count orders < 2
may crash a b
at most 1 faults
END
cures "a release leaves its transaction" 1 release.fence 'release order, only after the commit'

cat >early.fence <<'END'
fencepost 2
lock l central ttl 30s
store db n 0
node a b
a, b:
  acquire l
  read db/n as n
  release l
  work 2s
  write db/n n + 1
at end: expect db/n = 2
may delay up to 1s
at most 1 faults
END
cures "a release follows the last write" 1 early.fence 'release l, only after the step of line 10'

cat >stock.fence <<'END'
fencepost 2
table stock at db
  row pen n 5
node a b
a, b:
  transaction db:
    read stock/pen as s
    update s set n s.n - 1
may crash a up to 5s
at most 1 faults
END
cures "a read in a transaction locks its row" 1 stock.fence 'read stock/pen as s for update' 'ignore rule one-request'
ends_with 'stock/pen.n = 3'

cat >relay.fence <<'END'
fencepost 2
table outbox at db
  row m1 sent 0
  row m2 sent 0
node a
a:
  repeat:
    read first outbox where sent = 0 as m
    on refused: stop
    effect "publish"
    update m set sent 1
may crash a up to 5s
at most 1 faults
END
cures "a relay uses its row as the key" 1 relay.fence 'effect "publish" key m'
ends_with 'effect "publish" 2 times'

cat >retry.fence <<'END'
fencepost 2
store db
node shop
shop:
  retry 3 times every 1s:
    effect "charge card"
    write db/paid 1
may drop
at most 1 faults
END
cures "all attempts of a retry get one key" 1 retry.fence 'effect "charge card" key me'
sed_lines 's/    effect.*/&\n&/' retry.fence >twice.fence
check_long "a key that drops an intended second charge is no fix" 1 check -j 1 twice.fence
says 'not tested here'
says_not 'Fix:'
says_not 'Partial fix'
cat >vote.fence <<'END'
fencepost 2
scenario "Two candidates need two of three votes"
node a b v1 v2 v3
until 20s

v1, v2, v3:
  repeat:
    receive "ask" as m
    let my.last = m.from
    if my.voted = none:
      let my.voted = m.from
      send [m.from] "vote"

a, b:
  if me = "a":
    send v1 "ask"
  else:
    wait 5s
    send v3 "ask"
  send v2 "ask"
  receive "vote" within 1s as x
  repeat:
    receive "vote" within 1s as y
    if y.from != x.from: break
  lead term 1
may crash
END
cures "a vote that a restart forgets is saved" 1 vote.fence 'save my.voted, right after this step'
holds_not fixed.fence 'save my.last'

cat >beat.fence <<'END'
fencepost 2
scenario "A spare takes over when the heartbeats stop"
node main spare
store disk
until 20s

spare:
  repeat:
    receive "beat" within 5s
    on timeout: break
  lead
  repeat every 2s: write disk/data me
main:
  lead
  repeat every 2s:
    send spare "beat"
    write disk/data me
may partition
END
cures "leaders get terms, and the one that takes over gets the higher" 1 beat.fence 'lead term 2    (line 11)' \
    'ignore disk/data'
holds fixed.fence 'case fixed with store-token'

conclude
