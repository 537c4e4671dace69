# shellcheck shell=sh
# Sourced by the tests of real programs, after sim/tests/outside.sh. Ends the test where there is no engine.
# shellcheck disable=SC2154,SC2034 # outside.sh sets tree, work and fencepost, and reads name

# Programs may run as `nobody`, and a folder of their own keeps the other temporary files out of each run.
chmod 755 "$work"
mkdir "$work/here" && cd "$work/here" || exit 3
: >out
: >err
name='real programs'
if [ "$(uname -sm)" != 'Linux x86_64' ]; then
    skip 'they need Linux on x86-64'
    conclude
    exit
fi

# compile NAME: builds ./NAME from sim/tests/real/NAME.c.
compile() { ${CC:-cc} -std=c23 -I"$tree" -pthread -o "$1" "$tree/sim/tests/real/$1.c" || exit 3; }

# one_node COMMAND [LINE...]: writes w.fence, whose only node must print "passed".
one_node() {
    printf 'fencepost 2\nnode w runs "%s"\nline "passed" means effect\n' "$1" >w.fence
    shift
    printf '%s\n' "$@" >>w.fence
}

# same_as_linux COMMAND [LINE...]: it must succeed on plain Linux, and print the same there as in a run.
# Both start from the same files, because the run comes first and changes none.
same_as_linux() {
    command=$1
    shift
    one_node "{ $command; } && echo passed" "$@"
    check "as on Linux: $command" 0 trace --real w.fence
    sed -n 's/^[^w]* w prints: //p' out >"$work/simulated"
    { sh -c "$command" && echo passed; } 2>&1 </dev/null | grep . >"$work/native"
    holds "$work/native" passed
    same "$work/native" "$work/simulated"
}

# under WRAPPER: from now on, `check` runs Fencepost through this command.
under() {
    : "${plain_fencepost:=$fencepost}"
    printf '#!/bin/sh\nexec %s "%s" "$@"\n' "$1" "$plain_fencepost" >"$work/wrapped"
    chmod 755 "$work/wrapped"
    fencepost=$work/wrapped
}

use_examples() {
    # shellcheck source=.make/clients.sh
    . "$tree/.make/clients.sh"
    cp "$tree"/scenarios/real/examples/* .
    use_clients "$(dirname "$fencepost")" "$work"
}

# has_packages_for EXAMPLE: else it counts as skipped.
has_packages_for() {
    case $1 in
    lease | row_lock | job_queue) python3 -c 'import psycopg2' && ls /usr/lib/postgresql/*/bin/initdb ;;
    lead | orders*) command -v etcd && command -v etcdctl ;;
    sqlite_lease) python3 -c 'import sqlite3; assert sqlite3.sqlite_version_info >= (3, 35)' ;;
    clients) python3 -c 'import asyncpg, psycopg' && command -v sqlite3 && ls "$work/node_modules/pg" ;;
    election) command -v python3 ;;
    redlock) command -v redis-server && command -v node && ls "$work/node_modules/redlock" ;;
    tasks) command -v redis-server && python3 -c 'import celery, redis' ;;
    counter | split_brain) command -v redis-sentinel && python3 -c 'import redis' ;;
    *) command -v redis-server && python3 -c 'import redis' ;;
    esac >/dev/null 2>&1 && return
    skip 'a package is missing (make deps)'
    return 1
}
