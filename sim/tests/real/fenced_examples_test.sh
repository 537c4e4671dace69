#!/bin/sh
# SPDX-License-Identifier: MIT
#
# fenced_examples_test.sh: `check --real` finds each mistake of the two examples with tokens, and none without one.
# Slow: it plays SQLite and PostgreSQL about a thousand times.
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples

finds() { # EXAMPLE MISTAKE
    # Without the other rule and the other faults, the search ends at its finding.
    { sed "s/\.py/.py $2/; /^at end/d" "$1.real" && echo 'may pause w1'; } >mistake.fence
    check "check finds $2 in $1" 1 check --real mistake.fence
    says 'can let a stale write commit'
    says 'The finding repeated 3 times in 3.'
}

for example in sqlite_lease job_queue; do
    name=$example
    has_packages_for $example || continue
    for mistake in no-token same-token check-in-python two-statements; do finds $example $mistake; done
    sed 's/^until.*/until 1m/' $example.real >correct.fence
    check "$example does no harm" 0 check --real correct.fence
    if [ "$(sed -n 's/ runs of your code.*//p' out)" -le 400 ]; then good; else bad 'it needs over 400 runs'; fi
done

name='a write-ahead log'
if has_packages_for sqlite_lease; then
    sed -i '/^db = /a db.execute("PRAGMA journal_mode=WAL").fetchall()' sqlite_lease.py
    finds sqlite_lease check-in-python
fi
conclude
