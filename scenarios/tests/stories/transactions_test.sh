#!/bin/sh
# SPDX-License-Identifier: MIT
#
# transactions_test.sh: clear errors, searches and reports for transactions. verdicts_test.sh plays their stories.
# Slow: it plays many stories.
. sim/tests/outside.sh

# wrong STEPS [LINES]: a file with these steps in a transaction, and these lines below table t, is an error.
wrong() {
    printf 'fencepost 1\ncase c holds\ntable t at db\n  row a n 1\n%b\nnode w\nw:\n  transaction db:\n    read t/a\n    %b\n' "${2:-}" "$1" >bad.fence
    check "an error: $1" 2 run bad.fence
}
wrong 'read far/a' 'table far\n  row a n 1'
complains "bad.fence:11:5: error: a transaction cannot span two databases: table 'far' is not at db"
wrong 'write s 1' 'store s at db'
complains "covers only the tables at db"
wrong 'transaction db: read t/a'
complains "cannot stand inside another"
wrong 'on conflict: stop'
complains "put 'on conflict' beside the 'transaction' line"
wrong 'wait for some t'
complains "cannot stand in a transaction"
wrong 'read t/a skip locked'
complains "right after 'for update'"
wrong 'stop\n  rollback'
complains "must stand inside a 'transaction'"
wrong 'stop\n  transaction db repeatible: stop'
complains "repeatable"
wrong 'stop' '  as queue locked owner o done n = 2'
complains "the row lock says who has the job"
wrong 'repeat: update t/a set n n + 1' 'until 1m'
says "at most 64 changes"
wrong 'acquire l' 'lock l custom\n  to acquire:\n    transaction db: read t/a\n    hold for 1s'
says "begins a transaction inside another"

sed 's/1h/1m/; s/until 3h/until 2m/; /^at end/d; /^\[night/d' "$tree/scenarios/faults/dead-connection.fence" >night.fence
check_long "explain names the lock that keeps a job" 0 explain --case night night.fence
says "w1 had locked jobs/7 at 0.003s, and its transaction was still open."
check "a search cuts a link between begin and commit" 1 fuzz --rediscover kinds --find effect-once --case mailed-twice -j 1 -n 2000 night.fence
says "violates effect-once"

odoo=$tree/scenarios/incidents/inc-71-odoo-queue-commit-before-start.fence
check "a search finds the gap between two transactions" 1 fuzz --rediscover kinds --find single-claim --case twice -j 1 -n 2000 "$odoo"
says "single-claim"
check "a history has the commits" 0 trace --format edn --case twice "$odoo"
says ":type :ok, :f :commit"
conclude
