#!/bin/sh
# SPDX-License-Identifier: MIT
#
# clients_test.sh: `no-stale-write` never contradicts the store, however a client library writes.
# Slow: it plays each way of clients/ twice. For a push, it takes every third way.
#
# Node a stores 1 with token 1, either before or after node b stores 2 with token 2. So a stale write has committed
# exactly if the store has 1 at the end, which an `at end` line asks the store itself.
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
cp "$tree"/scenarios/tests/real/clients/* .

name='the clients'
if ! has_packages_for job_queue || ! has_packages_for deposit || ! has_packages_for clients; then
    conclude
    exit
fi

# write_scenario COMMAND STORE ENDING WHEN
write_scenario() {
    case $2 in
    postgres) server='server db runs postgres with "schema.sql"' store="psql -c 'UPDATE t SET d = 2'" read="psql -XAtc 'SELECT d FROM t'" ;;
    redis) server='server db runs redis' store='redis-cli -h db SET d 2' read='redis-cli -h db get d' ;;
    sqlite) server='' store="sqlite3 db 'UPDATE t SET d = 2'" read="sqlite3 db 'SELECT d FROM t'" ;;
    esac
    printf '%s\n' 'fencepost 2' "$server" "env WHEN \"$4\"" "node a runs \"$1\"" \
        "node b runs \"sleep 3; $store && echo wrote 2 d\"" "line \"wrote\" means write $3" \
        "at end: expect output \"$read\" = 2" >way.fence
}

{ python3 ways.py | sed 's/^/python3 ways.py /' && node ways.cjs | sed 's/^/node ways.cjs /'; } >all_ways
if samples; then awk 'NR % 3 == 1' all_ways >ways; else cp all_ways ways; fi
runs=0 decided=0 stale=0
while read -r program script way store ending; do
    for when in late early; do
        name="$way, $when"
        write_scenario "$program $script $way" "$store" "$ending" $when
        "$fencepost" run --real way.fence >out 2>err </dev/null
        truth=holds verdict=holds
        grep -q 'violates at-end: the output is 1,' out && truth=violates
        grep -q 'violates no-stale-write' out && verdict=violates
        grep -q 'undecided: no-stale-write' out && verdict=undecided
        if grep -Eq 'error:|ended with status|the output is [^1]' out || ! grep -Eq 'holds|violates|undecided' out; then
            bad 'the client has failed'
        elif [ $verdict != $truth ] && [ $verdict != undecided ]; then
            bad "the rule $verdict, but by the store it $truth"
        else
            good
        fi
        runs=$((runs + 1))
        if [ $verdict = undecided ]; then echo "undecided: $name"; else decided=$((decided + 1)); fi
        [ $truth = holds ] || stale=$((stale + 1))
    done
done <ways
name="$decided of $runs runs are decided, and $stale have a stale write"
echo "$name"
if [ $((10 * decided)) -ge $((9 * runs)) ] && [ $((3 * stale)) -ge $runs ]; then good; else bad 'too few'; fi

# --- the list of Redis's reading commands ------------------------------------------------------------------------------

cat >commands.py <<'END'
import re, redis
source = open("redis_stream.c").read().split("const char redis_reads[] =")[1].split(";")[0]
listed = set("".join(re.findall('"(.*)"', source)).lower().split("|"))
r = redis.Redis("db", decode_responses=True)
r.response_callbacks.clear()
commands = r.execute_command("COMMAND")
# These have no flag `write`, but they run other commands, reach other clients, or replace all data.
others = """eval evalsha fcall exec function debug module cluster publish spublish pfselftest failover replicaof slaveof
    shutdown""".split()
for name, _, flags, *rest in commands:
    writes = "write" in flags or any("write" in sub[2] for sub in (rest[6] if len(rest) > 6 else []))
    if (name in listed) == (writes or name in others):
        print("wrong:", name, flags)
print("compared", len(commands) > 200)
END
cp "$tree/scenarios/src/real/redis_stream.c" .
printf '%s\n' 'fencepost 2' 'server db runs redis' 'node w runs "python3 commands.py"' 'line "compared" means effect' >c.fence
check "the reading commands are those of the server's COMMAND" 0 trace --real c.fence
says 'prints: compared True'
says_not 'prints: wrong:'
conclude
