#!/bin/sh
# SPDX-License-Identifier: MIT
#
# The course project: its naive server fails, its solution passes, and `make grade` notices the bugs of planted.txt.
# Slow: it builds and searches many servers. As a sample, it searches less, and plants only the bugs that show at once.
. sim/tests/outside.sh
# shellcheck source=model/native/tests/building.sh
. "$tree/model/native/tests/building.sh"
solution=$tree/model/native/tests/solution.c
schedules=20000
! samples || schedules=1000

grade() { MAKEFLAGS='' make -s grade SCHEDULES=$schedules "$@" >out 2>err; }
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
name="and one that is safe, but never ends a lease"
sed 's/ && now() < s->lease_ends//' "$solution" >changed.c
grade NODE=changed.c SCHEDULES=100 STAGES=crashes
says 'violates '
name="the solution passes"
grade NODE="$solution" CFLAGS='-O2 -Wall -Wextra -Werror'
each_stage pass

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
    if [ "$how" = missed ]; then says pass; else says 'violates '; fi
done 3<"$tree/model/native/tests/planted.txt"
conclude
