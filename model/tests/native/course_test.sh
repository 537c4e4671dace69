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

check "new writes the project" 0 new c-lock-service
name="the naive server fails each stage"
grade CFLAGS='-Wall -Wextra -Werror'
each_stage FAIL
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
name="the solution passes"
grade NODE="$solution" CFLAGS='-O2 -Wall -Wextra -Werror'
each_stage pass
says_not fencepost_lead
name="so does one with the longest lease allowed"
sed 's|time / 4|time / 2|' "$solution" >changed.c
grade NODE=changed.c STAGES=pauses
says 'pass  pauses'
name="so does one without a leader, with a note"
grade NODE="$tree/model/tests/native/solution_caspaxos.c" CFLAGS='-O2 -Wall -Wextra -Werror'
each_stage pass
says 'No replica called fencepost_lead'

for release in ca741a41 b1f5fa7a; do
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
    if [ "$how" = missed ]; then says 'pass  '; else says violates; fi
done 3<"$tree/model/tests/native/planted.txt"
conclude
