#!/bin/sh
# SPDX-License-Identifier: MIT
#
# Nodes in C: the starter, the calls of the header, and nodes that misbehave.
. sim/tests/outside.sh
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"

check "new writes the starter" 0 new c-election
check "new overwrites nothing" 2 new c-election
check "plain fencepost says how to build it" 2 run election.fence
complains 'pkg-config --cflags --libs fencepost'

build "${CC:-cc}" -Wall -Wextra -Werror election.c
check "fuzz finds the vote that is not synced" 1 fuzz election.fence --find split-brain -j 2 -o found.fence
check "one core finds the same" 1 fuzz election.fence --find split-brain -j 1 -o again.fence
same found.fence again.fence
check "explain shows messages, variables and logged lines" 0 explain found.fence
says 'sends "vote" (term='
says 'sets voted to -1'
says 'logs: elected with 2 of 3 votes'
says_not 'fencepost check'
check "so does the timeline" 0 report -o pages found.fence
holds pages/found.html '>voted<'
holds pages/found.html 'elected with 2 of 3 votes'
echo 'for a in cluster: always: expect a.my.term never decreases' | cat election.fence - >terms.fence
check "an invariant reads what a node shows" 1 fuzz terms.fence --case fixed -o terms-found.fence
"$fencepost" explain terms-found.fence >out 2>err
says ': the node showed it at '
printf '%s\n' 'net loss 5%' 'every 200ms..400ms: crash whoever leads for 50ms' 'at 0s: drop n0 -> n1 "vote"' |
    cat election.fence - >seeded.fence
check "random lines hit nodes in C" 0 run --json --case fixed seeded.fence
says_not '"holder_changes":0'
digest=$(grep -o '"digest":"[^"]*"' out)
check "and can be written out" 0 shrink --as-is --case fixed -o plain.fence seeded.fence
check "with the same digest" 0 run --json plain.fence
says "$digest"
check "the fixed election shows nothing" 0 fuzz election.fence --case fixed --find split-brain -n 3000
says_not 'exhaust'
for command in check exhaust; do
    check "$command refuses it" 2 $command election.fence
    complains 'can only be sampled'
done

check "a search is saved" 0 fuzz election.fence --case fixed -n 300 --state saved
check "and a shard" 0 fuzz election.fence --case fixed -n 100 --shard 1/2 -o 1.shard
sed 's/<= n->nodes \/ 2/<= 9/' election.c >changed.c
build "${CC:-cc}" changed.c
check "after a rebuild it counts from zero" 0 fuzz election.fence --case fixed -n 200 --state saved
says 'Nothing found'
played 200
complains 'built anew'
check "the other shard" 0 fuzz election.fence --case fixed -n 100 --shard 2/2 -o 2.shard
check "shards of two programs do not merge" 2 fuzz --merge 1.shard 2.shard
complains 'another build'

build "${CC:-cc}" "$tree/model/tests/native/log.c"
log() { printf '%s\n' 'fencepost 2' 'node a' 'until 1s' "$2" 'a:' "  let my.checksums = $1" '  native' >s.fence; }
log 0 'may crash'
check "a plain crash tears no record" 0 fuzz s.fence -n 2000
says 'may also crash keeping unsynced'
log 1 'may crash keeping unsynced'
check "a log with checksums survives a power cut" 0 fuzz s.fence -n 2000
for line in 'at 1s: deploy a' 'may throw'; do
    log 0 "$line"
    check "'$line' is refused for a node in C" 2 run s.fence
    complains 'not for a node in C'
done
log 0 'may crash a keeping unsynced'
check "one without them does not" 1 fuzz s.fence -n 2000 -o found.fence
complains 'with 2 faults'
check "the finding says which sectors survived" 0 explain found.fence
says 'of its unsynced writes, it finds sector '
log 0 ''
check "a search tries failure points" 1 fuzz s.fence -o found.fence
holds found.fence 'at 0s: fail a "alloc" #4'
check "which shrink reads" 0 shrink found.fence
says 'fail a "alloc" #4'
check "and explain names" 0 explain found.fence
says 'a call that fails: alloc'
for fault in 'fail a "aloc"' 'lose-sector a 99'; do
    log 0 "at 0s: $fault"
    check "$fault is reported" 0 run s.fence
    says 'did nothing'
done
log 0 'may not fail'
check "a file can rule them out" 0 fuzz s.fence -n 2000

build "${CC:-cc}" "$tree/model/tests/native/probe.c"
dies SEGFAULT 'a segmentation fault'
dies ASSERTS 'n->starts == 1'
dies EXITS 'it called exit()'
dies DIES_IN_STOP 'n->act != DIES_IN_STOP'
dies BAD_NODE 'fencepost_send: the node must be from 0 to 1, not 7'
check "a search for another rule finds a death too" 1 fuzz s.fence --find agreement -n 100
complains 'The C code died'
probe BAD_NODE 'case c violates assertion' 'at 10ms: crash a for 10ms' 'may crash'
check "it only tells of deaths that the case predicts" 0 fuzz s.fence --case c --find agreement -n 20
says 'the C code died'

probe TWO_BUGS 'case c violates assertion' 'at 10ms: crash a for 10ms' 'at 50ms: crash a for 10ms'
check "shrinking keeps the assert that needs two crashes" 0 shrink s.fence -o found.fence
check "and does not slip to the one that needs one" 0 run found.fence
says 'starts != 3'

# The three files reach the same callback at the same time, so after the first a death is expected there.
for deed in ASSERTS EXITS LEASES; do
    probe $deed 'at 10ms: crash a for 10ms'
    mv s.fence $deed.fence
done
check "an earlier death does not decide how a later callback ends" 1 run ASSERTS.fence EXITS.fence LEASES.fence
says 'n->starts == 1'
says 'it called exit()'
for deed in ASSERTS EXITS LEASES; do ./sim run --json $deed.fence 2>err; done | grep -o '"digest":"[^"]*"' >apart
./sim run --json ASSERTS.fence EXITS.fence LEASES.fence 2>err | grep -o '"digest":"[^"]*"' >together
holds together 'd1:'
same together apart

probe DIES_AFTER_SYNC 'case c violates assertion' 'at 10ms: crash a for 10ms' 'at 50ms: hang-disk a'
check "a death counts although the run ends while the node waits for its disk" 0 run s.fence

probe DECIDES_ANEW 'case c violates agreement' 'at 300ms: crash a for 10ms' 'at 350ms: crash a for 10ms'
check "explain shows what a node logged between two decisions that conflict" 0 explain s.fence
says 'start</b> 2 of 2 nodes'

probe USES_GLOBAL 'at 10ms: crash a for 10ms'
check "a global variable is found" 2 run s.fence
complains 'a (node 0) is not deterministic. At 0.121s'
complains 'step 1 was fencepost_send of note. Its byte at offset 0 was 0x01, and in a replay it is 0x02'
probe USES_GLOBAL 'may crash'
check "also by a search" 2 fuzz s.fence -j 2 -o differs.fence
complains 'is not deterministic'
check "which writes the schedule" 2 run differs.fence
complains 'is not deterministic'

once() { if [ "$(grep -c "$1" err)" -eq 1 ]; then good; else bad "not once: $1"; fi; }
probe LEAKS_MUCH 'at 10ms: crash a for 10ms' 'may pause b'
check "a leak gets one warning, which names stop" 0 fuzz s.fence -j 1 -n 64
once 'stop. must free'

probe TALKS 'at 10ms: crash a for 10ms'
name="printf stays out of JSON when standard error is closed"
./sim run --json s.fence >out 2>&-
says '"digest"'
says_not hello
probe ASSERTS 'at 10ms: crash a for 10ms'
export FENCEPOST_ONE_PROCESS=0
check "FENCEPOST_ONE_PROCESS=0 means off" 1 run s.fence
unset FENCEPOST_ONE_PROCESS

dies PRINTS_ITS_ID 'bad record at'
check "printf stays out of JSON" 0 run --json found.fence
says_not hello
complains hello
probe ASSERTS 'at 10ms: crash a b for 10ms'
check "if every node dies, a search for another rule shows that at once" 1 fuzz s.fence --find agreement --json
says '"invariant":"assertion"'
probe ASSERTS 'case c violates assertion' 'at 10ms: crash a b for 10ms'
check "if the case predicts that, it has searched nothing" 4 fuzz s.fence --case c --find agreement
complains 'every node dies'
probe FILLS_JOURNAL 'may crash' 'limit journal 1'
check "a full journal ends only its own run" 0 fuzz s.fence -n 300
says 'schedules stopped early'
says 'limit journal N'
probe FILLS_DISK 'every 200ms: crash a for 1ms' 'limit mailbox 9'
check "a node with a full disk restarts often" 0 run s.fence
holds_not err 'changes nothing'
probe STARVES 'at 110ms: expect a times-out'
check "messages do not starve a timer" 0 run s.fence
probe SYNCS
sed 's/^node a b/node a b n1..n48/; s/^a, b:/a, b, n1..n48:/' s.fence >many.fence
check "plain fuzz takes 50 nodes" 0 fuzz many.fence -n 50

probe SYNCS 'before a persists: crash a for 1s' 'after b persists: crash b for 1s'
check "a crash loses only what was not synced" 0 trace s.fence
says_not 'a prints (<b>start</b> 2'
says 'b prints (<b>start</b> 2'
name="each start has its own random id"
if [ "$(sed -n 's/.*, id //p' out | sort -u | wc -l)" -eq 4 ]; then good; else bad "not four ids"; fi
check "a logged line is text in JSON" 0 trace s.fence --json
says '"text":"synced"'
check "and on a page" 0 report -o pages s.fence
holds_not pages/s.html '<b>start'
probe SYNCS 'at 0s: hang-disk a for 2s'
check "a node goes on while its asynchronous sync hangs" 0 trace s.fence
says '0.100s  a times-out'
says '2.001s  a prints (synced)'
probe LEASES 'at 0s: hang-disk a for 2s'
check "a plain sync makes it wait" 0 trace s.fence
says '2.101s  a times-out'

probe LEASES 'at 500ms: pause a' 'at 900ms: expect a holds leadership' 'at 1050ms: expect not a holds leadership'
check "a lease ends in a paused node" 0 run s.fence

probe WRITES 'store db' 'case plain violates no-stale-write' 'case fenced with store-token holds' \
    'before a writes: pause a for 2s' '[fenced] at end: expect db/x = 11'
check "a yield needs its variable" 2 run s.fence
sed_lines 's/^  native/  repeat:\n    native as v\n    write db\/x v\n    on failure: let my.refused = 1/' s.fence >w.fence
check "a fenced store refuses the write of an old leader" 0 run w.fence
check "and the node learns that" 0 trace w.fence --case fenced
says 'a prints (refused 1)'

build "${CC:-cc}" -DHAS_TERMS=false "$tree/model/tests/native/probe.c"
probe LEASES
check "without terms, two leaders are a failure also without --find" 1 fuzz s.fence -o found.fence
complains single-primary
complains '/sim explain found.fence'
probe SEGFAULT 'at 10ms: crash a for 10ms'
check "a death under the file's own faults is told too" 1 fuzz s.fence
complains 'a segmentation fault'

build "${CC:-cc}" "$tree/model/tests/native/order.c"
ordered() { printf '%s\n' 'fencepost 2' 'node a b' 'until 20s' 'a, b: native' 'may pause a' "$@" >s.fence; }
ordered 'at 500ms: pause a for 5s' 'at end: expect a.my.order = 1212'
check "after a pause, timers and messages are merged by time" 0 run s.fence
for order in timers:2211 messages:1122; do
    line="after a resumes: ${order%:*} first"
    ordered 'at 500ms: pause a for 5s' "$line" "at end: expect a.my.order = ${order#*:}"
    check "$line" 0 run s.fence
    ordered "always: expect a.my.order != ${order#*:}"
    check "fuzz tries that order" 1 fuzz s.fence -j 1 -n 5000 -o found.fence
    holds found.fence "$line"
    check "and its finding replays" 1 run found.fence
done

build "${CC:-cc}" "$tree/model/tests/native/global.c"
printf '%s\n' 'fencepost 2' 'node s w1 w2' 'lock l served by s ttl 600ms' 'until 2s' 's: native' 'w1, w2:' '  repeat:' \
    '    acquire l' '    work 100ms' '    release l' '    on failure: go on' 'may crash' >s.fence
for jobs in 1 2; do
    check "a global that differs again while its schedule is saved is told once" 2 fuzz s.fence -j $jobs -o $jobs.fence
    once 'is not deterministic'
    check "and the schedule shows it" 2 run $jobs.fence
    once 'is not deterministic'
done

cat >lease.c <<'END'
#include <fencepost.h>
static void *start(int me, int nodes, const void *disk, size_t size)
{
    static int state;
    (void)nodes, (void)disk, (void)size;
    if (me == 0)
        fencepost_lead_for(0, 10000 * FENCEPOST_MS);
    fencepost_set_timer(0, (me == 0 ? 5000 : 11000) * FENCEPOST_MS);
    return &state;
}
static void timer(void *state, int number)
{
    (void)state, (void)number;
    fencepost_lead_for(0, 10000 * FENCEPOST_MS);
}
static void stop(void *state) { (void)state; }
void fencepost_setup(struct fencepost_node *node)
{
    node->start = start, node->stop = stop, node->timer = timer;
    fencepost_declare_timeout(10000 * FENCEPOST_MS, 10000 * FENCEPOST_MS);
}
END
build "${CC:-cc}" lease.c
printf 'fencepost 2\ncase c violates single-primary\nnode a b\nuntil 1m\na, b:\n  native\n' >s.fence
check "explain shows when a node extends its lease" 0 explain s.fence
says '5.000s  a extends its lease to 15.000s'
printf 'fencepost 2\nnode a b\nstart b at 5313ms\nuntil 1m\nmay drift up to 5%%\na, b:\n  native\n' >s.fence
check "a sample runs two clocks at opposite ends of their drift" 1 fuzz s.fence -j 1 -n 100 --strategy swarm
complains 'with 2 faults'
conclude
