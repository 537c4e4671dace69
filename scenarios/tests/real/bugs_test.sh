#!/bin/sh
# SPDX-License-Identifier: MIT
#
# bugs_test.sh: with no staged fault, a public bug is the first line of `check --real`, and its fault does no harm to the
# fixed version of the library. `.make/deps.sh test nightly` installs both versions.
# Nightly: it plays Node and Redis about a hundred times.
# Part of CI: real
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
libraries=$(dirname "$fencepost")/bugs

finds() { # BUG FAULTY-LIBRARY FIXED-LIBRARY FIRST-LINE
    name="check finds $1"
    if [ ! -d "$libraries/$2" ] || [ ! -d "$libraries/$3" ] || ! command -v redis-server >/dev/null; then
        skip 'a package is missing (sh .make/deps.sh test nightly)'
        return
    fi
    for version in "$2" "$3"; do
        [ -d "$version" ] || cp -R "$libraries/$version" .
        cp "$tree/scenarios/real/bugs/$1".* "$version"
    done
    # The rest of the search takes minutes, and cannot change the first line.
    : >out
    "$fencepost" check --real "$2/$1.real" >out 2>err &
    until [ -s out ] || [ -s err ] || ! kill -0 $! 2>/dev/null; do sleep 1; done
    kill $! 2>/dev/null
    wait $! 2>/dev/null
    says "NOT SAFE: $4"
    fault=$(sed -n '2s/^ *//p' out)
    check "its fault replays with $2" 1 run --real --only "$fault" "$2/$1.real"
    check "and does no harm with $3" 0 run --real --only "$fault" "$3/$1.real"
}

finds cron-clock cron@1.1.0 cron@1.8.2 'one wrong clock of a worker can make a side effect happen twice'
finds bullmq-outage bullmq@6.1.2 bullmq@6.3.13 'one crash of a server can stop the work for good'
finds bullmq-upsert bullmq@5.52.2 bullmq@6.3.13 'one deployment can stop the work for good'
conclude
