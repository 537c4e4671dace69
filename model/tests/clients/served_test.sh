#!/bin/sh
# SPDX-License-Identifier: MIT
#
# served_test.sh: locks and stores that nodes of the language serve, and what the rules see of them.
# shellcheck disable=SC2016 # the program prints backquotes
. sim/tests/outside.sh

cat >base.fence <<'END'
fencepost 2
param fences = 1
param leases = 1
param step = 1
param counts = 1
node s w1 w2
lock l served by s ttl 600ms retry 50ms
store db served by s
until 3s
may pause up to 2s
s:
  let my.granted = 0
  let my.highest = 0
  let my.v = 0
  let my.x = 0
  let my.ends = boottime
  repeat:
    receive as m
    if m.kind = "acquire":
      if boottime < my.ends and leases = 1: send [m.from] "refusal" id m.id
      else:
        let my.granted = my.granted + counts
        let my.ends = boottime + m.ttl
        send [m.from] "answer" id m.id token my.granted
    else if m.kind = "renew" or m.kind = "release":
      if m.token != my.granted or boottime >= my.ends: send [m.from] "refusal" id m.id error "not-holder"
      else:
        let my.ends = boottime
        if m.kind = "renew": let my.ends = boottime + m.ttl
        send [m.from] "answer" id m.id
    else if m.kind = "read":
      if my.v = 0: send [m.from] "answer" id m.id
      else: send [m.from] "answer" id m.id value my.x version my.v
    else if my.done[m.id] != none: send [m.from] "answer" id m.id version my.done[m.id]
    else if m.token < my.highest and fences = 1: send [m.from] "refusal" id m.id error "stale-token"
    else if m.if-version != none and m.if-version != my.v: send [m.from] "refusal" id m.id error "conflict"
    else:
      let my.highest = m.token
      if m.kind = "write":
        let my.x = m.value
        if my.v = 0 or step = 1: let my.v = my.v + 1
      let my.done[m.id] = my.v
      send [m.from] "answer" id m.id version my.v
w1, w2:
  on failure: stop
  acquire l
  keep l
  fence db
  read db/x as x
  if x = none: let x = 0
  work 300ms
  write db/x x + 1
  release l
END
with() { { cat base.fence && printf '%s\n' "$@"; } >a.fence; }

check "a correct server is quiet" 0 fuzz -v base.fence -n 3000
says 'requests were answered or refused'
holds_not err warning
check "check gives no SAFE" 2 check base.fence
complains 'fencepost: nodes that serve a lock or store can only be sampled'
for bug in fences:no-stale-write fences:no-lost-update leases:single-grant counts:token-order step:no-lost-ack; do
    check "a server without ${bug%:*} breaks ${bug#*:}" 1 fuzz base.fence --set "${bug%:*}=0" --find "${bug#*:}" -o found.fence
    check "$name, explained" 0 explain -v found.fence
    says 's sends "answer" (id='
    says_not store-token
    check "$name, on a page" 0 report -o pages found.fence
done

with 'before w1 writes: pause w1 for 2s'
sed 's/ version my[^ ]*$//' a.fence >b.fence
check "a stale write shows without versions" 1 run --set fences=0 b.fence
says no-stale-write
sed 's/x + 1$/& if unchanged/' a.fence >b.fence
check "a compare-and-set needs no fence" 0 trace --set fences=0 b.fence
says 'w1 failed conflict'
check "the history for Jepsen has requests, and not their messages" 0 trace --format edn a.fence
says ':type :fail, :f :write'
says ':type :ok, :f :write'
says_not ':f :send'
sed 's/^lock l .*/lock l central ttl 600ms/' a.fence >b.fence
check "a built-in lock mixes with a served store" 1 run --set fences=0 b.fence
says no-stale-write
sed 's/^store db .*/store db/' a.fence >b.fence
check "and a served lock with a built-in store" 1 run b.fence
says no-stale-write
check "which its token can fence" 0 run --with store-token b.fence

with 'at 0s: drop w1 -> db "write"'
check "a client retries with the same id" 0 trace a.fence
name="$name, once"
if [ "$(grep 'w1 sends.*"write"' out | sed 's/.*id=//' | uniq -c | awk '{ print $1 }')" = 2 ]; then good; else bad "no retry"; fi
with 'at 0s: crash db'
check "a served name stands for its servers, and one that never answers does not pass" 4 fuzz a.fence -n 50
says 'never answered `acquire`'
check "nor does its run" 4 run a.fence
with 'at 0s: partition l | w1 w2'
check "that holds for machines too" 4 run a.fence

# The server takes two writes, and applies the second last. Their answers leave in the other order.
cat >order.fence <<'END'
fencepost 2
param first = 1
param one = 1
param two = 2
node s a b
store db served by s retry 1s
until 1s
s:
  receive as m
  receive as n
  send [n.from] "answer" id n.id version two
  send [m.from] "answer" id m.id version one
  receive as r
  send [r.from] "answer" id r.id value n.value version two
a: write db/x "a" token first
b:
  write db/x "b" token 2
  wait 100ms
  read db/x
END
check "the order of answers blames nobody" 0 run order.fence
sed 's/n.value version two/n.value version 999/' order.fence >a.fence
check "a read has the version of its write" 1 run a.fence
says 'version 999'
check "versions show a stale write" 1 run --set first=3 order.fence
check "and if they lie, a read does" 1 run --set first=3 --set one=5 order.fence
says no-stale-write
sed_lines '/^  send .n.from/d; s/^  write db.x "b" token 2/& within 50ms\n  on timeout: go on/' order.fence >a.fence
check "also of a write that got no answer" 1 run --set first=3 a.fence
says no-stale-write

cat >a.fence <<'END'
fencepost 2
node s a b
lock l central ttl 1s
lock k central ttl 1s token none
store db served by s
until 5s
s:
  repeat:
    receive as m
    send [m.from] "answer" id m.id
a:
  acquire l
  wait 3s
  acquire k
  write db/x 2
  write db/x 3 for l
b:
  acquire l
  acquire k
  write db/x 1
END
check "a write that another lock has put in order is the one to compare with" 0 run a.fence
sed '/write db.x 2/d' a.fence >b.fence
check "and without it, the next one is stale" 1 run --json b.fence
says '"invariant":"no-stale-write"'

# The server holds a compare-and-set of the same value, which would excuse the late write of w1. Then it refuses that.
cat >a.fence <<'END'
fencepost 2
node s w1 w2
lock l central ttl 1s token none
store db served by s retry 5s
s:
  receive as first
  send [first.from] "answer" id first.id
  receive as held
  receive as late
  send [late.from] "answer" id late.id
  send [held.from] "refusal" id held.id error "conflict"
w1:
  acquire l
  wait 2s
  write db/x 1
w2:
  acquire l
  write db/x 2
  write db/x 1 if unchanged
END
check "a refused write excuses no other" 1 run --json a.fence
says '"invariant":"no-stale-write"'
sed 's/ version my[^ ]*$//' base.fence >a.fence
check "no-lost-ack needs versions" 4 fuzz --json --find no-lost-ack -n 20 a.fence
says '"kind":"served","name":"no-lost-ack"'
check "and is judged with them" 0 fuzz --find no-lost-ack --find progress -n 20 base.fence
for rule in no-early-regrant owner-releases owner-extends no-lock-forever right-result whole-work; do
    check "a search does not pass $rule, which replies do not show" 4 fuzz --json --find $rule -n 20 base.fence
    says "\"kind\":\"served\",\"name\":\"$rule\""
done
with 'case c holds and no-lock-forever'
check "nor does a run whose case names such a rule" 4 run a.fence
check "nor its search" 4 fuzz -n 20 a.fence
sed 's/^lock l .*/lock l central ttl 600ms/' a.fence >b.fence
check "a built-in lock beside a served store is judged" 0 run b.fence

sed 's/^lock l .*/& token none/; s/ token my.granted//; s/my.granted + counts/m.id * counts/; /fence db/d; /my.highest/d
    /param fences/d; s/work 300ms/work 900ms/' base.fence >a.fence
check "a lock without tokens is renewed and released by the id of its acquire" 0 trace a.fence
says 'l extends w2'
says_not not-holder
check "it can be granted twice" 1 run --json --set leases=0 a.fence
says '"invariant":"single-grant"'
echo 'before w1 writes: pause w1 for 700ms' >>a.fence
check "and it fences nothing" 1 run --json a.fence
says '"invariant":"no-lost-update"'

while IFS='|' read -r edit message; do
    sed "$edit" base.fence >a.fence
    check "refused: $edit" 2 run a.fence
    cat out >>err
    complains "$message"
done <<'END'
s/^may pause.*/at end: expect db\/x = 2/|let a program do 'read db/KEY as v'
s/^may pause.*/case c with store-token holds/|only a built-in server has the safeguard 'store-token'
s/^may pause.*/at 1s: slow db by 1s/|use 'pause', 'crash' or 'slow-disk' on 's'
s/^store db served by s/& marks per key/|expected one of: retry guarded
s/^store db served by s/store db served by w1/|'w1' takes no requests
s/^store db served by s/store db served by ss/|'ss'
s/^  release l/  force-release l/|has no 'force-release'
s/token my.granted/tokn my.granted/|has 'value', 'version' or 'token'
s/"answer" id m.id token/"anwser" id m.id token/|did you mean "answer"
s/"renew" or/"renw" or/|did you mean "renew"
s/id m.id token/id 99 token/|replies to no request
s/ token my.granted//|a grant needs a `token`
END
for edit in 's/^store db .*/& x 0/' 's/^lock l .*/& permits 2/'; do
    sed "$edit" base.fence >a.fence
    check "an error shows the syntax of served by: $edit" 2 run a.fence
    complains 'NAME served by NODES'
done

sed 's/if my.v = 0: send.*/& value 0/' base.fence >a.fence
check "a key does not begin as 0" 1 fuzz a.fence --find linearizable
complains 'but nobody had written that value, and a key begins as none'
holds_not err rediscover

cat >stall.fence <<'END'
fencepost 2
node a b
store db
until 9s
at 100ms: pause a for 2s
rule finishes "b finishes"
  always within 3s: expect db/x = 2
a:
  lead term 1
  wait 500ms
  write db/y 1
  resign
  send b "go"
b:
  receive "go" within 1s
  on timeout:
    lead term 2
    write db/y 2
    wait 1h
  lead term 2
  write db/x 2
END
check "a stall after an overlap of terms is no split-brain" 1 fuzz -j 1 stall.fence --with store-token --find finishes
holds_not err SPLIT-BRAIN
holds_not err 'Overlap in case'
check "though JSON has the overlap" 1 fuzz -j 1 stall.fence --with store-token --find finishes --json
says '"split_brain":"a and b both led'
check "an overlap names its harm once" 1 fuzz -j 1 stall.fence --find no-stale-write
complains 'Overlap in case today'
holds_not err 'broke at'

printf '%s\n' 'fencepost 2' 'store db served 1' 'node served' 'served: read db/served' >a.fence
check "served is no reserved word" 0 run a.fence
conclude
