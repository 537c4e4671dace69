#!/bin/sh
# make bench-real: the CPU time of a run of deposit.real, beside that of the same programs outside the engine and without
# their sleeps. Both start Redis, two workers and redis-cli. RUNS=20. With OLD=FOLDER, also of the build of that clone.
# Then that of the Sentinel example.
# Then the time of a run that writes a database of 50 MB beside 50,000 files, and of the same run in an empty project.
# Last, the CPU time of each kind of work in repeated.py, and of ten times as much, which should cost ten times as much.
set -eu
. .make/clients.sh

runs=${RUNS:-20}
fencepost=$(cd "${BUILD:?}" && pwd)/fencepost
old=${OLD:+$(cd "$OLD" && pwd)/build/fencepost}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
use_clients "$BUILD" "$work"
cp scenarios/real/examples/deposit.* scenarios/real/examples/split_brain.* .make/repeated.py "$work"
cd "$work"

inside() { "$fencepost" run --real --only none --repeat "$runs" deposit.real; }
sentinel() { "$fencepost" run --real --repeat "$runs" split_brain.real; }

outside() {
    for _ in $(seq "$runs"); do
        redis-server --port 0 --unixsocket "$work/socket" --save '' &
        until [ -S socket ]; do sleep 0.02; done
        for _ in 1 2; do
            python3 -c 'import functools, redis, time
time.sleep, redis.Redis = id, functools.partial(redis.Redis, unix_socket_path="socket")
exec(open("deposit.py").read())'
        done
        redis-cli -s socket shutdown
        wait
    done
}

milliseconds() {
    ("$1" >log && times >"$1") || { cat log >&2 && exit 1; }
    awk -F '[ms ]+' -v runs="$runs" 'END { printf "%d", (($1 + $3) * 60 + $2 + $4) * 1000 / runs }' "$1"
}

in_engine=$(milliseconds inside)
alone=$(milliseconds outside)
awk -v a="$in_engine" -v b="$alone" 'BEGIN { printf "a run: %d ms of CPU in the engine, %d ms outside: %.2f times\n", a, b, a / b }'
[ -z "$old" ] || echo "with $old: $(fencepost=$old milliseconds inside) ms of CPU"
echo "a run of the Sentinel example: $(milliseconds sentinel) ms of CPU"
[ -z "$old" ] || echo "with $old: $(fencepost=$old milliseconds sentinel) ms of CPU"

mkdir -p empty/node_modules large/node_modules
(cd large/node_modules && seq 50000 | xargs touch)
head -c 50000000 /dev/urandom >large/db
for project in empty large; do
    printf '%s\n' 'fencepost 2' 'node w runs "echo >>db && mkdir node_modules/.cache && echo written"' \
        'line "written" means effect' >$project/w.real
    begun=$(date +%s%N)
    for _ in $(seq "$runs"); do "$fencepost" run --real $project/w.real >log; done
    echo "a run in the $project project: $((($(date +%s%N) - begun) / runs / 1000000)) ms"
done

mkdir -p repeated/inbox
mv repeated.py repeated
one_run() { "$fencepost" run --real repeated/w.real; }

# growth WORK COUNT
growth() {
    for count in "$2" $(($2 * 10)); do
        printf '%s\n' 'fencepost 2' 'server sink runs "sleep 1h"' "node w runs \"python3 repeated.py $1 $count\"" \
            'line "done" means effect' 'limit stall 10m' 'until 1h' >repeated/w.real
        printf ' %s in %s ms;' "$count" "$(runs=1 milliseconds one_run)"
    done
}

for kind in 'spool 1000' 'datagrams 5000' 'ports 300' 'timers 1000' 'children 300'; do
    # shellcheck disable=SC2086 # two words
    echo "${kind% *}:$(growth $kind)${old:+ with $old:$(fencepost=$old growth $kind)}"
done
