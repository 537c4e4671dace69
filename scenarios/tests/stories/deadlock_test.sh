#!/bin/sh
# SPDX-License-Identifier: MIT
#
# deadlock_test.sh: workers that wait for each other's lock are named, and such a design is never safe.
# Slow: it plays many stories.
. sim/tests/outside.sh

# crosswise LOCK KEEP SECOND [WAIT]: w1 takes A and then B, and w2 the other way round. SECOND has X for the lock.
crosswise() {
    printf '%s\n' 'fencepost 2' "lock A $1" "lock B $1" 'node w1 w2'
    for worker in 'w1 A B 0s' "w2 B A ${4:-0s}"; do
        echo "$worker" | {
            read -r node first second wait
            printf '%s:\n  wait %s\n  acquire %s\n' "$node" "$wait" "$first"
            [ "$2" = keep ] && echo "  keep $first"
            printf '  work 1s\n  %b\n  release X\n  release %s\n' "$3" "$first" | sed "s/X/$second/"
        }
    done
}
named='there is a deadlock: w1 holds A and wants B, and w2 holds B and wants A'

while IFS='|' read -r lock second status; do
    crosswise "$lock" keep "$second" >crosswise.fence
    check "run names the deadlock of $lock with '$second'" "$status" run crosswise.fence
    says "note: $named"
    name="explain names it"
    "$fencepost" explain crosswise.fence | tr -s ' \n' '  ' >out
    says "deadlock: w1 holds A and wants B"
    check "check names it" 1 check -j 1 crosswise.fence
    says 'deadlock'
    says "$named"
done <<'END'
central ttl 10s|acquire X|2
redis-nx|acquire X|1
etcd|acquire X|1
etcd|retry every 1s: acquire X try|1
END

while IFS='|' read -r why lock keep second; do
    crosswise "$lock" "$keep" "$second" >free.fence
    echo 'until 2s' >>free.fence
    check "no deadlock: $why" 0 run -v free.fence
    says_not 'there is a deadlock'
done <<'END'
the leases run out|central ttl 10s||acquire X
they give up|etcd|keep|acquire X within 1m
their retries have a limit|etcd|keep|retry 200 times every 1s: acquire X try
the server ends one of them|advisory||acquire X
they work between their tries|etcd|keep|retry every 1s:\n    work 1s\n    acquire X try
each tries as its regular work|etcd|keep|repeat every 1s:\n    acquire X try\n    on refused: go on
END

crosswise etcd keep 'acquire X' 2s >later.fence
echo 'may pause w1 up to 3s' >>later.fence
check "a deadlock that needs a pause or another timing" 1 check -j 1 later.fence
says 'end in a deadlock'

crosswise etcd keep 'acquire X' | sed_lines 's/^fencepost 2/&\nnode w3\nw3:\n  effect "mail" key 1\n  effect "mail" key 1/' >both.fence
check "a run that breaks a rule has the note too" 1 run both.fence
says "note: $named"

printf '%s\n' 'fencepost 2' 'lock doc advisory' 'node w1 w2' 'w1:' '  wait 4.5s' '  acquire doc/a' '  work 1s' '  acquire doc/b' \
    'w2:' '  wait 5s' '  acquire doc/b' '  work 1s' '  acquire doc/a' 'at 6.017s: slow doc/a.locks by 4.9995s for 9.999s' >slow.fence
check "PostgreSQL ends a deadlock also if its check comes while it serves a repeated request" 0 trace slow.fence
says 'w2 failed conflict'

# ring N: each worker takes its own lock, and then that of the next.
ring() {
    printf '%s\n' 'fencepost 2' "node w1..w$1" 'until 5s'
    for i in $(seq "$1"); do
        printf '%s\n' "lock l$i central ttl 10s" "w$i:" "  acquire l$i" "  keep l$i" '  work 1s' "  acquire l$((i % $1 + 1))"
    done
}
ring 3 >ring.fence
check "a deadlock of three" 1 run ring.fence
says 'w1 holds l1 and wants l2, w2 holds l2 and wants l3, and w3 holds l3 and wants l1'
ring 9 >ring.fence
check "a long circle is cut short" 1 run ring.fence
says 'w8 holds l8 and wants l9, and so on through 1 more'
conclude
