#!/bin/sh
# SPDX-License-Identifier: MIT
#
# single_grant_test.sh: the lease of a protocol lock is the client's own count, and the verdict says so.
. sim/tests/outside.sh

printf '%s\n' 'fencepost 2' 'case slept violates single-grant' 'lock l redis-nx ttl 30s retry 1s' 'node a b' 'a, b:' \
    '  acquire l' '  work 5s' 'at 1s: suspend a for 40s' >slept.fence
check "a suspended client of a protocol lock" 0 run slept.fence
says "while a still counted its lease (since 0.003s) as running, by its own clock"
conclude
