#!/bin/sh
# SPDX-License-Identifier: MIT
#
# language2_test.sh: a file gets only what it says, and no plain file hides the best-known failure of its system.
. sim/tests/outside.sh

awk '/^fencepost 2/ { close(file); file = "story-" ++n ".fence" } n { print >file }' "$tree/scenarios/tests/stories/language2.stories"
for file in story-*; do
    check "$(sed -n 's/^scenario //p' "$file")" 0 run -q "$file"
done

# plain lock|queue PROTOCOL FAULT [STEP or END]: two workers on a protocol with its defaults.
plain() {
    printf '%s\n' 'fencepost 2' 'node w1 w2' "at 1s: $3" "$1 x $2"
    [ "$1" = queue ] || printf '%s\n' 'store db = 0' 'w1, w2:' '  acquire x' "  ${4:-}" '  read db as n' '  work 10s' '  write db n + 1' '  release x'
    [ "$1" = lock ] || printf '%s\n' '  job "j"' 'w1, w2:' '  claim x as job' '  work 10s' '  effect "charge" key job' '  complete job' "until ${4:-2h}"
}
while IFS='|' read -r kind protocol fault step status harm; do
    plain "$kind" "$protocol" "$fault" "$step" >plain.fence
    check "a plain $protocol under '$fault'" "$status" run plain.fence
    says "$harm"
done <<'END'
lock|redis-nx|pause w1 for 1m||1|no-lost-update
lock|redlock servers r1..r5|pause w1 for 1m||1|no-lost-update
lock|shedlock|pause w1 for 11m||1|no-lost-update
lock|etcd|pause w1 for 2m|keep x|1|no-stale-write
lock|zookeeper|pause w1 for 2m|keep x|1|no-stale-write
lock|consul|pause w1 for 2m|keep x|1|no-stale-write
lock|dynamodb|pause w1 for 2m|keep x|1|no-lost-update
lock|client-go|pause w1 for 1m|keep x|1|no-lost-update
lock|advisory|crash postgres for 1s||1|no-lost-update
queue|skip-locked|pause w1 for 35s||1|effect-once
queue|graphile|crash w1|5h|0|waited
queue|solid-queue|crash w1||0|without having run
queue|sqs|pause w1 for 1m||1|effect-once
queue|river|pause w1 for 1h25s||1|effect-once
queue|oban|crash w1||1|no-lost-job
queue|celery|crash w1||1|no-lost-job
queue|sidekiq|crash w1||1|no-lost-job
END

plain lock redis-nx 'pause w1 for 1m' | sed 's/^fencepost 2/fencepost 1/' >old.fence
check "language 1 says what happens without a safeguard that the system lacks" 0 run old.fence
says 'it violates no-lost-update unless you supply lease-check'
says_not 'simplified'
check "--verbose says how a model is simplified" 0 run --verbose old.fence
says 'The model of redis-nx is simplified: there is no replica, unless'

plain lock redis-nx 'pause w1 for 1s' >calm.fence
check "a search that finds nothing names the simplifications" 0 fuzz --verbose -j 1 -n 20 --find token-order calm.fence
says 'The model of redis-nx is simplified'
sed '1a\
case today with store-token' calm.fence >idle.fence
check "a safeguard that can change nothing gets a warning" 0 run idle.fence
complains "'with store-token' changes nothing in this case"

printf '%s\n' 'fencepost 2' 'lock a redis' 'lock b central' 'node w' 'w: acquire a' '[durable-grant] w.other: acquire b' >mixed.fence
check "a filter on a safeguard that one service lacks and another has" 2 run mixed.fence
complains "mixed.fence:6:2"
complains "write 'with durable-grant' or 'without durable-grant'"

printf '%s\n' 'fencepost 2' 'protocol p "mine"' '  lacks durable-grnat' '  to acquire: hold for 1s' 'lock l p' 'node w' 'w: acquire l' >lacks.fence
check "a protocol that lacks an unknown safeguard" 2 run lacks.fence
complains "did you mean 'durable-grant'? (in lacks.fence:3)"

: >empty.fence
check "an empty file" 2 run empty.fence
complains 'fencepost new'
for pair in jedis:redis-nx curator:zookeeper bullmq:sqs; do
    check "the client ${pair%:*} leads to a protocol" 0 list "${pair%:*}"
    says "protocol ${pair#*:}"
done
check "a name of two words needs no quotes" 0 list wait for
says 'wait for (tables)'
conclude
