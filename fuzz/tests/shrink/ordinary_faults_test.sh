#!/bin/sh
# SPDX-License-Identifier: MIT
#
# A shrunk finding has a wide window if there is one, and `holding` only if it needs that.
# shellcheck source=/dev/null disable=SC2154,SC2034
. sim/tests/outside.sh

has_window_over() { # SECONDS
    if sed -n 's/.*"least_ns":\([0-9]*\),"most_ns":\([0-9]*\).*/\1 \2/p' out |
        awk -v s="$1" '$2 - $1 > s * 1e9 { wide = 1 } END { exit !wide }'; then good; else bad "no window over $1s"; fi
}

renewal=$tree/scenarios/traps/t12-early-renewal.fence
set -- "$renewal" --case today --find split-brain --rediscover all
for seed in 1 2 3; do
    check "seed $seed shows a wide window" 1 fuzz "$@" --seed $seed -j 1 --json
    has_window_over 60
done
check "so does a saved search" 1 fuzz "$@" -j 1 --state saved
check "and its file has that window" 0 shrink saved/today.single-primary.fence --json
has_window_over 60

{ grep -v ': partition ' "$renewal" && echo 'may pause'; } >calm.fence
{ cat calm.fence && echo 'before owner persists: pause owner for 10m59.997s'; } >exact.fence
check "a fault that a person placed stays" 0 shrink exact.fence --case today --json
says '"faults":["before owner persists: pause owner for 10m59.997s"]'
check "it becomes a fuzzer input" 0 shrink exact.fence --case today --to-input -o input
check "which is shrunk to a wide window" 0 shrink calm.fence input --case today --json
has_window_over 60

write_beats() { # STEPS-AFTER-A-TIMEOUT LINE...
    printf '%s\n' 'fencepost 2' 'node a b c' 'until 30s' 'a:' '  lead' '  wait 2s' '  send b "beat"' '  wait 1m' \
        'c: wait 1s' 'b:' '  receive "beat" within 5s' '  on timeout:' "    $1" '    lead' '    wait 1m' >beats.fence
    shift
    printf '%s\n' "$@" >>beats.fence
}
for line in 'at 1s: partition a | b c' 'at 1s: cut a -> b' 'at 1s: partition a | b | c' \
    'before a sends "beat": cut a - b' 'every 300ms: cut a -> b'; do
    write_beats 'wait 1s' "$line for 10s holding"
    check "a lost message does as well: $line" 0 shrink beats.fence --find split-brain -o found.fence
    holds_not found.fence holding
    check "and the result replays: $line" 0 run found.fence
    rm -f found.fence
    case $line in every*) continue ;; esac # its link never opens again
    write_beats 'receive "beat"' "$line for 10s holding"
    check "only a late message does it: $line" 0 shrink beats.fence --find split-brain
    says 's holding'
    write_beats 'wait 1s' "$line for 10s holding" 'may cut holding' 'may partition holding'
    check "the design's links lose nothing: $line" 0 shrink beats.fence --find split-brain
    says 's holding'
done

. "$tree/model/tests/native/building.sh"
cat >node.c <<'END'
#include <fencepost.h>
static void *start(int me, int nodes, const void *disk, size_t size)
{
    static int id[2] = {0, 1};
    if (me == 0)
        fencepost_lead(0);
    fencepost_set_timer(0, (me == 0 ? 1000 : 5000) * FENCEPOST_MS);
    return &id[me];
}
static void timer(void *me, int number)
{
    if (*(int *)me == 0)
        fencepost_send(1, 0, NULL, 0);
    else
        fencepost_lead(0);
}
static void message(void *me, int from, int kind, const void *bytes, size_t size)
{
    fencepost_set_timer(0, 60000 * FENCEPOST_MS);
}
static void stop(void *me) {}
void fencepost_setup(struct fencepost_node *node)
{
    node->start = start, node->stop = stop, node->timer = timer, node->message = message;
    fencepost_declare_message(0, "beat");
    fencepost_declare_timeout(5000 * FENCEPOST_MS, 5000 * FENCEPOST_MS);
}
END
build cc node.c
printf '%s\n' 'fencepost 2' 'node a b' 'until 30s' 'a, b: native' 'at 0s: partition a | b for 20s holding' >c.fence
check "nodes in C lose it too" 0 shrink c.fence --find split-brain
says 'partition a | b'
says_not holding
conclude
