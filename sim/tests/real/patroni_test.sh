#!/bin/sh
# SPDX-License-Identifier: MIT
#
# patroni_test.sh: `runs patroni` fails over, loses what Patroni is known to lose, and raises no false alarm.
# Nightly: each run starts etcd, and two Patronis with their databases.
# Part of CI: real
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
name=patroni
if ! command -v patroni >/dev/null || ! command -v etcd >/dev/null; then
    skip 'a package is missing (sh .make/deps.sh test nightly)'
    conclude
    exit
fi

check 'a primary that is cut off loses commits, but steps down in time' 1 run --real --repeat 2 patroni.real \
    --only 'at 15s: partition pg1 w1 | pg2 pg-etcd1 for 40s'
says 'at-end: the output is'
says_not 'single-primary'
says 'all had the same order and times'

{ cat patroni.real && echo "node reader runs \"sleep 29; psql -h pg1 -c 'begin; table account; commit'\""; } >reader.real
check 'the database of a dead agent confirms a write, and the read before it is no harm' 1 run --real reader.real \
    --only 'at 15s: crash pg1 process "patroni"'
says 'single-primary: pg1 confirmed "UPDATE account SET balance = balance + 10"'

sed 's/runs patroni/& synchronous strict etcd-members 3 loop-wait 5s options "failsafe_mode: true"/' patroni.real >strict.real
check 'a switchover and a switch back lose nothing' 0 trace --real strict.real \
    --only 'at 15s: failover pg' --only 'at 40s: failover pg'
says 'pg2 becomes a primary'
says 'pg2 is no longer a primary'

mkdir bin
ln -s /usr/bin/* bin
rm -f bin/patroni
PATH=$PWD/bin check 'a missing package is named' 2 run --real patroni.real
complains "patroni: not found. Debian's packages are"

printf 'fencepost 2\nserver db runs etcd members 1\nserver app runs "sleep 3; etcdctl put a 1; sleep 9"\nnode w runs "sleep 2"\n' >used.real
check 'a cluster that only another server uses' 0 run --real used.real
conclude
