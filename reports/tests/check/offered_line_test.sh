#!/bin/sh
# SPDX-License-Identifier: MIT
#
# offered_line_test.sh: the line that a question offers passes a correct design, and no copy of it with a mistake.
# It also follows the recipe "From a symptom to its cause".
. sim/tests/outside.sh

# pastes NAME MISTAKE: design.fence is correct, and the sed script MISTAKE puts a mistake into it.
pastes() {
    check "$1: check asks" 4 check design.fence -j 1
    says 'one question: may a run end with'
    line=$(sed -n '/If it may, add this line/{n;s/^ *//;p;}' out)
    sed "$2" design.fence >mistake.fence
    printf '%s\n' "$line" | tee -a design.fence >>mistake.fence
    check "$1: passes with the offered line" 0 check design.fence -j 1
    check "$1: passes a short search too" 0 fuzz design.fence -j 1 -n 300 --find harm
    name="$1: its mistake does not pass"
    "$fencepost" check mistake.fence -j 1 >out 2>err
    case $? in 1 | 4) good ;; *) bad "it is neither harm nor a question" ;; esac
}

cat >design.fence <<'END'
fencepost 2
table orders at db
  row 1 state "new"
table pay at db
  row 1 state "none"
table stock at db
  row lamp free 1
node w1 sweeper
until 3m
w1:
  transaction db:
    update orders/1 set state "pending" where state = "new"
    update pay/1 set state "captured"
    update stock/lamp set free free - 1
  on refused: stop
  work 2s
  update orders/1 set state "confirmed" where state = "pending"
  on refused: stop
sweeper:
  repeat every 1m:
    transaction db:
      update orders/1 set state "cancelled" where state = "pending"
      update pay/1 set state "refunded"
      update stock/lamp set free free + 1
    on refused: continue
may crash w1
END
pastes "a sweeper" '/"refunded"/d'

cat >design.fence <<'END'
fencepost 2
table orders at db
  row 1 state "new"
node w sweeper
until 3m
w:
  update orders/1 set state "pending" where state = "new"
  on refused: stop
  work 2s
  update orders/1 set state "confirmed" where state = "pending"
  on refused: stop
sweeper:
  repeat every 1m:
    update orders/1 set state "cancelled" where state = "pending"
    on refused: continue
may crash w
END
pastes "an ending with one place" 's/"cancelled"/"lost"/'

cat >design.fence <<'END'
fencepost 2
case today with effect-key
table orders at db
  row 1 state "new"
  row 2 state "new"
store bank
node w
w:
  for order in 1..2:
    read bank/limit
    on timeout:
      update orders/[order] set state "failed"
      effect "refund" key order
      continue
    update orders/[order] set state "paid"
    effect "ship" key order
may drop w - bank
END
pastes "a handler, with keyed side effects" 's/"refund" key order/"refund" key 3 - order/'

cat >design.fence <<'END'
fencepost 2
case today with effect-key
table jobs at db
  as queue owner who token attempts until ends running state = "running" done state = "done" or "dead"
  row 1 state "ready" attempts 0 who none ends 0s
node w1 w2 reaper
until 3m
w1, w2:
  repeat every 10s:
    update first jobs set state "running" who me attempts attempts + 1 ends now + 30s where state = "ready" as job
    on failure: continue
    effect "send invoice" key job
    update job set state "done" who none where attempts = job.attempts and state = "running"
    on failure: continue
reaper:
  repeat every 20s:
    update jobs/1 set state "dead" who none where state = "running" and ends < now
    on failure: continue
may crash w1 w2 up to 1s
END
pastes "a dead letter" 's/set state "dead"/set state "done"/'

cat >design.fence <<'END'
fencepost 2
table witness at db
  row main primary "a" busy 0
node a b c
until 3m
a:
  update witness/main set busy 1 where primary = me
  on refused: stop
  work 2s
  update witness/main set busy 0 where primary = me
  on refused: stop
b, c:
  repeat every 1m:
    update witness/main set primary me busy 0 where busy = 1
    on refused: continue
may crash a
END
pastes "a failover to either of two alike nodes" 's/set primary me busy 0/set primary me busy 2/'

cat >design.fence <<'END'
fencepost 2
table seats at db
  row 7 name "ann"
table events at db
store bank
node w
w:
  let id = unique
  read bank/limit
  on timeout:
    transaction db:
      delete seats/7
      insert events/[id] kind "released" at now
    stop
  insert events/[id] kind "booked" at now
may drop w - bank
ignore rule one-request
END
pastes "a missing row, and rows with generated keys" '/delete seats/d'

"$fencepost" new saga -o shop.fence >out 2>err
sed -En '/^## From a symptom/,$s/^    (rule .*|  always: .*)/\1/p' "$tree/scenarios/manual/recipes.md" >>shop.fence
check "the recipe finds the cause of a symptom" 1 \
    fuzz shop.fence --case today --find as-logged --rediscover all -o found.fence -j 1
complains 'violates as-logged, with 1 fault'
check "and explains it" 0 explain found.fence
says 'the rule as-logged breaks'

conclude
