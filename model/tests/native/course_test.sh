#!/bin/sh
# SPDX-License-Identifier: MIT
#
# The course project: its naive server fails, two solutions pass, and `make grade` notices the bugs of planted.txt.
# Slow: it builds and searches many servers. As a sample, it searches less, and plants only the bugs that show at once.
. sim/tests/outside.sh
# shellcheck source=model/tests/native/building.sh
. "$tree/model/tests/native/building.sh"
solution=$tree/model/tests/native/solution.c
schedules=20000 long_schedules=500
! samples || schedules=1000 long_schedules=50

grade() { MAKEFLAGS='' make -s grade SCHEDULES=$schedules LONG_SCHEDULES=$long_schedules "$@" >out 2>err; }
each_stage() { for stage in pauses messages crashes clocks replicas; do says "$1  $stage"; done; }
begins_with() { sed -n 2p out >first && holds first "$1"; }

check "new writes the project" 0 new c-lock-service
name="the naive server fails each stage"
grade CFLAGS='-Wall -Wextra -Werror'
each_stage FAIL
begins_with 'Your server accepted a write with an old token.'
says 'It fails in the same way as the stage pauses.'
says_not 'SPLIT-BRAIN in case pauses'
fencepost=$PWD/my-sim
check "a finding tells who answered" 0 explain found/pauses.fence
says 's0 sends "answer"'

name="so does one that refuses everything"
sed 's/^    assert(r->key.*/fencepost_refuse(r->id, FENCEPOST_REFUSED); return;/' server.c >changed.c
grade NODE=changed.c SCHEDULES=100
each_stage FAIL
name="and one that does the least"
grade NODE="$tree/model/tests/native/lazy_server.c"
each_stage FAIL
name="what the first stage asks for is enough for it, and not for the second"
sed -e 's/int64_t lease_ends;/int64_t lease_ends, highest;/' \
    -e '/^static void release/,/^}/s/s->holder = NOBODY/if (s->holder == r->client) &/' \
    -e 's/case FENCEPOST_FENCE:/& if (r->token > s->highest) s->highest = r->token;/' \
    -e 's/k->value = /if (r->token < s->highest) { fencepost_refuse(r->id, FENCEPOST_STALE_TOKEN); return; } &/' \
    server.c >changed.c
grade NODE=changed.c STAGES='pauses messages'
says 'pass  pauses'
says 'FAIL  messages'
cp changed.c first_stage.c
name="a server that refuses its holder's token is told so first"
sed 's/r->token < s->highest/r->token <= s->highest/' first_stage.c >changed.c
grade NODE=changed.c STAGES=pauses
begins_with 'Your server refused every write with stale-token, even without a fault.'
says 'w1 sends "write" for db/n with token 1'
name="a server that ends the simulator with status 0 fails"
sed 's/node->start = start;/exit(0); &/' server.c >changed.c
grade NODE=changed.c
each_stage FAIL
name="also after its declarations, and it is told so"
sed 's/fencepost_declare_variable.*/& exit(0);/' server.c >changed.c
grade NODE=changed.c
each_stage FAIL
begins_with 'Your server ended the simulator early'
name="a search that reports nothing is no pass"
mkdir early early/found
cat >early/my-sim <<'END'
#!/bin/sh
[ "$1" = fuzz ] || exec ../my-sim "$@"
END
chmod +x early/my-sim
MAKEFLAGS='' make -s my-sim NODE=first_stage.c
(cd early && sh ../grade.sh pauses 10 10 '' ../stages.fence) >out 2>err
begins_with 'Your server ended the simulator early'
name="a fixed run shows a missing sync at the start"
grade NODE="$tree/model/tests/native/unsynced_start_server.c" STAGES=crashes
says 'FAIL  crashes'
says 'it had not synced them'

name="the manual's loop prints a row for each student, by the teacher's stages"
mkdir -p submissions/ada 'submissions/bo b' submissions/cy
cp "$solution" submissions/ada/server.c
cp first_stage.c 'submissions/bo b/server.c'
echo 'no C' >submissions/cy/server.c
echo '[pauses] test after w1 acquires l: crash s0 for 10ms' | cat stages.fence - >teacher.fence
sed -n '/^    for student in/,/^    done/p' "$tree/scenarios/manual/teaching.md" >class.sh
if command -v timeout >out; then
    MAKEFLAGS='' STAGES='pauses messages' SCHEDULES=50 LONG_SCHEDULES=10 sh class.sh >out 2>err
    printf '%s\n' 'ada,pass pauses,pass messages' 'bo b,FAIL pauses,FAIL messages' 'cy,not graded' >rows
    same out rows
else
    skip "it needs timeout"
fi

name="the solution passes"
grade NODE="$solution" CFLAGS='-O2 -Wall -Wextra -Werror'
each_stage pass
says_not fencepost_lead
says_not "This fixed run"
name="so does one with the longest lease allowed"
sed 's|time / 4|time / 2|' "$solution" >changed.c
grade NODE=changed.c STAGES=pauses
says 'pass  pauses'
name="so does one without a leader, with a note"
grade NODE="$tree/model/tests/native/solution_caspaxos.c" CFLAGS='-O2 -Wall -Wextra -Werror'
each_stage pass
says 'No replica called fencepost_lead'

for release in ca741a41 b1f5fa7a b5ec8477; do
    name="the project that $release wrote keeps its grades"
    cp -R "$tree/fuzz/tests/released/$release/native" $release
    grade -C $release -f course.mk
    each_stage FAIL
    cp "$solution" $release # its Makefile takes no path with a space
    grade -C $release -f course.mk NODE=solution.c
    each_stage pass
done

sed 's/answer(r->id, s->token/answer(99, s->token/' server.c >changed.c
build "${CC:-cc}" changed.c
check "an answer to an unknown request names the call" 1 run stages.fence --case pauses
says 'fencepost_answer: no server has got a request with the id 99'
sed 's/^    read db.n$/    send s0 "hello"/' stages.fence >a.fence
check "a send to a node in C gets advice" 2 run a.fence
complains 'served by NODE'

while IFS='~' read -r how bug stage edit <&3; do
    if samples && [ "$how" != quick ]; then continue; fi
    name="planted: $bug"
    sed "$edit" "$solution" >changed.c
    grade NODE=changed.c STAGES="$stage"
    if [ "$how" = missed ]; then
        says 'pass  '
    else
        begins_with 'Your server '
        grep -q ', even without a fault' first || says violates
    fi
done 3<"$tree/model/tests/native/planted.txt"
conclude
