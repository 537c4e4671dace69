#!/bin/sh
# SPDX-License-Identifier: MIT
#
# fenced_examples_test.sh: `check --real` soon finds each mistake of the two examples, and none without one.
# Nightly: it plays SQLite and PostgreSQL some thousand times.
# Part of CI: real
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples

finds() { # EXAMPLE MISTAKE
    # Without the other rule, each kind of fault is tried only until it has done harm.
    sed "s/\.py/.py $2/; /^at end/d" "$1.real" >mistake.fence
    check "check finds $2 in $1" 1 check --real --json mistake.fence
    says 'can let a stale write commit'
    says '"repeats":3,"repeats_with_harm":3'
    first=$(grep -o '"found_in_run":[0-9]*' out | cut -d : -f 2 | sort -n | head -n 1)
    if [ "${first:-999}" -le 30 ]; then good; else bad "it needs $first runs"; fi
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
