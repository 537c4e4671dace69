#!/bin/sh
# SPDX-License-Identifier: MIT
#
# claims_search_test.sh: `check --real` resumes an old owner between its rival's claim and its rival's write.
# Nightly: it plays PostgreSQL some hundred times.
# Part of CI: real
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
cp "$tree"/scenarios/tests/real/claims/* .
export COLUMNS=900

name=PostgreSQL
if has_packages_for job_queue; then
    { sed 's/"claimed" means write/"claimed" means claim/' window.real && echo 'require rule no-zombie-write'; } >z.fence
    check 'a rival that has claimed other jobs before' 1 check --real z.fence -j 1
    says 'no-zombie-write: w1 wrote with token 1 (job=1), after w2 had claimed token 2'
    check 'also if the file calls its claims writes' 1 check --real window.real -j 1
    says 'no-stale-write: w1 wrote with token 1 (job=1)'
    sed -i 's/AND NOT done", row\[:1\]/AND token = %s", row/' window.py
    echo 'line "fenced" means refused token field "token" per key field "job"' >>z.fence
    check 'a worker that compares its token does no harm' 0 check --real z.fence -j 1
fi
conclude
