#!/bin/sh
# SPDX-License-Identifier: MIT
#
# writes_test.sh: `means write` dates a write by its commit and never by its print, and `explain` shows that commit.
# Slow: it plays SQLite, PostgreSQL and Redis.
# shellcheck disable=SC2016 # the nodes expand their own commands
. sim/tests/outside.sh
# shellcheck source=sim/tests/real/engine.sh
. "$tree/sim/tests/real/engine.sh"
use_examples
export COLUMNS=500

plays() { # NAME STATUS TEXT LINE...
    what=$1 status=$2 text=$3
    shift 3
    printf '%s\n' 'fencepost 2' "$@" >p.fence
    check "$what" "$status" run --real p.fence
    cat err >>out
    says "$text"
}
rule='line "wrote" means write'
stale='a wrote with token 1, after b had written with token 2'
late_print='before a prints "wrote": pause a for 9s'

# --- shared files --------------------------------------------------------------------------------------------------

b='node b runs "sleep 3; echo 2 >>data; echo wrote 2 y"'
a='node a runs "sleep 1; echo 1 >>data; echo wrote 1 x"'
plays 'a late write is stale' 1 "$stale" "$rule" "$a" "$b" 'at 1500ms: pause a for 9s'
plays 'a late print is not' 0 'no harm' "$rule" "$a" "$b" "$late_print"
plays 'a late print of the newer write hides nothing' 1 "$stale" "$rule" "$a" "$b" 'at 1500ms: pause a for 9s' \
    'before b prints "wrote": pause b for 20s'
plays 'each key has its own tokens' 0 'no harm' "$rule per key" "$a" "$b" 'at 1500ms: pause a for 9s'
plays 'two nodes have one token' 1 'the same token' "$rule" "$b" 'node a runs "echo >>data; echo wrote 2 x"'
says 'add `per key` to line 2'
plays 'a print alone is not judged' 4 'the time of the write is unknown' "$rule" "$b" 'node a runs "sleep 5; echo wrote 1"'
a='node a runs "echo >>first; sleep 5; echo >>data; echo wrote 1"'
plays 'of two changes, only one would be stale' 4 'the answer depends on which was the write' "$rule" "$a" "$b"
plays 'the file names the write' 1 "$stale" "$rule by \"data\"" "$a" "$b"
plays 'or says that it is the last' 1 "$stale" "$rule by last change" "$a" "$b"
plays 'a misspelt name is not judged' 4 'the text after `by`' "$rule by \"dta\"" "$a" "$b"
plays 'both changes would be stale' 1 "$stale" "$rule" "$a" "$b" 'at 500ms: pause a for 9s'
plays 'a claim comes before the first print of its token' 1 "$stale" "$rule" "$b" \
    'node a runs "echo >>first; echo got token=1; sleep 5; echo >>data; echo wrote 1"'
plays 'another line with that number rules nothing out' 4 'which was the write' "$rule" "$b" \
    'node a runs "echo >>data; echo releasing token 1; sleep 5; echo >>log; echo wrote 1"'
plays 'a write without its print gets a note' 0 'no line tells its token: at 4.000s, b writes data' "$rule by last change" "$a" "$b" \
    'before b prints "wrote": crash b'
plays 'a token with a comma' 2 'needs a token' "$rule" 'node a runs "echo wrote 1,001"'
plays 'too many file operations' 4 'operations on files' "$rule" "$b" 'limit events 20' \
    'node a runs "for i in $(seq 20); do echo >f; done; echo wrote 1"'
plays 'a line without a token' 2 'needs a token' "$rule" 'node a runs "echo wrote job 7 with token 1"'
plays 'a token that is too large' 2 'needs a token' "$rule" 'node a runs "echo wrote 99999999999999999999"'
plays 'a line without a key' 2 'and then the key' "$rule per key" 'node a runs "echo wrote 1"'
plays 'a misspelt meaning' 2 "did you mean 'write'" 'line "wrote" means writes' "$a"
plays 'by needs more' 2 'p.fence:2:29: error: expected `last change`' "$rule by UPDATE" "$a"

plays 'a claim is never taken for a write that was not seen' 4 'since it printed its claim it had changed no data' \
    "$rule" "$b" 'node a runs "echo >>first; echo got token=1; sleep 5; echo wrote 1"'
plays 'a duration is no claim' 4 'which was the write' "$rule" "$b" \
    'node a runs "echo >>data; echo took 1 ms; sleep 5; echo >>log; echo wrote 1"'
plays 'a new file may be the write' 4 'which was the write' "$rule" "$b" \
    'node a runs "mkdir result; sleep 5; echo >>log; echo wrote 1"'
plays 'the advice leaves out a claim that is printed' 4 'Name the write with `by "TEXT"`' "$rule" "$b" \
    'node a runs "echo got 1; echo >>data; sleep 5; echo >>log; echo wrote 1"'
says_not 'got token N'
plays 'and a `by` that the file has' 4 'a longer text after `by`' "$rule by \"data\"" "$b" \
    'node a runs "echo got 1; echo >>data; sleep 5; echo >>data.log; echo wrote 1"'
plays 'a write without its print gets no note if its token cannot matter' 0 'no harm' "$rule" "$b" \
    'node a runs "for i in 1 2; do echo >>data; echo wrote 1; sleep 1; done"' 'before a prints "wrote" #2: crash a'
says_not 'Note'

# --- the fields of a log -------------------------------------------------------------------------------------------

logs() { # NAME STATUS TEXT ENDING LINE-OF-B LINE-OF-A: b writes first
    printf '%s\n' "$5" >b.log
    printf '%s\n' "$6" >a.log
    plays "$1" "$2" "$3" "$rule $4" 'node b runs "echo >>data; cat b.log"' 'node a runs "sleep 1; echo >>data; cat a.log"'
}
fields='token field "token" per key field "job"'
logs 'JSON with its message last' 1 'a wrote with token 1 (job=7), after b' "$fields" \
    '{"job":7,"token":2,"msg":"wrote"}' '{"job": "7", "token": "1", "ms": 4, "msg": "wrote"}'
logs 'fields anywhere in a line' 1 'token 1 (job=a b)' "$fields" 'old_token=0 job="a b" wrote token=2 took=3ms' \
    'subjob=1 wrote job="a b", token=1.'
logs 'different keys in a field' 0 'no harm' "$fields" 'wrote token=2 job=7' 'wrote token=1 job=70'
logs 'a key of two fields' 0 'no harm' "$fields \"shop\"" 'wrote token=2 job=7 shop=1' 'wrote token=1 job=7 shop=2'
logs 'only the key in a field' 1 '(job=7)' 'per key field "job"' 'wrote 2 job=7 by=b' 'wrote 1 job=7 by=a'
logs 'keys that agree in their first field' 4 'b printed the key "job=7 by=b" and a "job=7 by=a"' 'per key' \
    'wrote 2 job=7 by=b' 'wrote 1 job=7 by=a'
says 'line "wrote" means write per key field "job"'
logs 'the same in JSON' 4 'per key field "job"' 'per key' '{"wrote":2,"job":7,"ms":3}' '{"wrote":1,"job":7,"ms":4}'
logs 'keys that nobody shares' 0 'no harm' 'per key' 'wrote 2 job=7 ms=3' 'wrote 1 job=70 ms=3'
logs 'a full stop is no part of a value' 1 '(job=1)' "$fields" 'wrote token=2,job=1' 'wrote token=1 job=1.'
logs 'a comma inside a value is' 0 'no harm' "$fields" 'wrote token=2 job=a,b' 'wrote token=1 job=a,c'
logs 'fields with colons' 1 '(job=7)' "$fields" 'wrote job: 7 token: 2' 'wrote { token: 1, job: 7 }'
logs 'several words after a colon' 2 'one text in quotes' "$fields" 'wrote token: 2, job: send mail' ''
logs 'a long line is read to its end' 2 'one text in quotes, in the field "job"' "$fields" "wrote $(printf '%05000d' 0) token=2" ''
logs 'the token as the key' 2 'cannot be a part of the key' 'token field "t" per key field "t"' '' ''
logs 'a missing field' 2 'one text in quotes, in the field "job"' "$fields" 'wrote token=2 jobs=7' 'wrote token=1 job=7'
logs 'a field with two values' 2 'one whole number in the field "token"' "$fields" 'wrote token=2 token=3 job=7' ''
logs 'a token that is no whole number' 2 'one whole number' "$fields" 'wrote token=2.5 job=7' ''
logs 'a token in a field that is not named' 2 'add `token field "NAME"`' '' '{"token":2,"msg":"wrote"}' ''
logs 'a field for the token alone' 2 "p.fence:2:42: error: the token is in a field, so name the key's" \
    'token field "t" per key' '' ''
logs 'a name with its sign' 2 'p.fence:2:38: error: expected only the name of the field' 'token field "t="' '' ''
logs 'a misspelt word' 2 "did you mean 'field'" 'per key feild "job"' '' ''

plays 'a routine beside a late writer' 1 "$stale" "$rule" 'at 1500ms: pause a for 90s' 'until 2m' \
    'node a runs "sleep 1; seq -f step%.0f 50; echo ready; echo >>data; echo wrote 1"' \
    'node b runs "while sleep 2; do echo >>data; echo wrote 2; done"'
check 'explain folds the routine, and counts every step of the late writer' 0 explain --real p.fence
says 'b prints: wrote 2  (5'
says 'a prints: step8  (43 times, with other values too)'
says 'a prints: ready'
says 'a writes data   <- the stale write'

# --- SQL -----------------------------------------------------------------------------------------------------------

cat >sql.py <<'END'
import os, sys, threading, time
def connect():
    if os.environ["STORE"] == "postgres":
        import psycopg2
        db = psycopg2.connect("")
        db.autocommit = True
        return db.cursor().execute
    import sqlite3
    q = sqlite3.connect("db", isolation_level=None).execute
    q("PRAGMA journal_mode=" + os.environ["STORE"]).fetchall()
    return q
def beat():
    q = connect()
    while True:
        time.sleep(1)
        q("UPDATE t SET beats = beats + 1")
def start(f):
    thread = threading.Thread(target=f, daemon=True)
    thread.start()
    return thread
def write(): connect()("UPDATE t SET data = data + 1 WHERE beats >= 0")
q, sleep = connect(), time.sleep
if os.environ["NAME"] == "a":
    q("CREATE TABLE t AS SELECT 0 AS data, 0 AS beats")
    print("got 1")
exec(sys.argv[1])
END
sql() { # NAME STATUS TEXT STEPS-OF-A LINE...
    what="$store: $1" status=$2 text=$3 steps=$4
    shift 4
    plays "$what" "$status" "$text" "$rule" "$server" "env STORE \"$store\"" "env A \"$steps\"" \
        "env B \"write(); print('wrote 2')\"" 'node a runs "python3 sql.py \"$A\""' \
        'node b runs "sleep 3; python3 sql.py \"$B\""' "$@"
}
for store in delete wal postgres; do
    name=$store example=sqlite_lease server=
    [ $store != postgres ] || example=job_queue server='server db runs postgres'
    has_packages_for $example || continue
    sql 'a pause between a write and its print, beside a heartbeat' 0 'no harm' \
        "start(beat); write(); sleep(1); sleep(2); print('wrote 1')" 'at 1500ms: pause a for 9s'
    sql 'a stale write beside a heartbeat' 1 "$stale" "start(beat); sleep(5); q('SELECT * FROM t'); write(); print('wrote 1')"
    check "$store: explain shows the statements" 0 explain --real p.fence
    if [ $store = postgres ]; then
        says 'UPDATE t SET data = data + 1 WHERE beats >= 0  => 1 row changed   <- the stale write'
        says 'UPDATE t SET beats = beats + 1  => 1 row changed'
    else
        says 'a writes db in a transaction (page 2)   <- the stale write'
        says 'a reads db in a transaction'
        says_not 'lock'
    fi
    sql 'another thread may write for the one that prints' 4 'not judged' \
        "write(); sleep(5); start(lambda: (sleep(1), write())).join(); print('wrote 1')"
    sql 'also if that one polls for it, and then makes a change' 4 'not judged' \
        "t = start(lambda: (sleep(1.5), write())); [sleep(1) for _ in iter(t.is_alive, False)]; sleep(3); q('UPDATE t SET beats = 9'); print('wrote 1')"
    open="sleep(5); q('BEGIN'); q('UPDATE t SET data = 9'); print('wrote 1')"
    sql 'a print before its commit' 1 "$stale" "$open; q('COMMIT')"
    sql 'a crash before the commit' 0 'no harm' "$open; q('COMMIT')" 'after a prints "wrote": crash a'
    sql 'a rollback after the print' 0 'no harm' "$open; q('ROLLBACK')"
done

name='a prepared statement'
if has_packages_for job_queue; then
    printf '%s\n' 'UPDATE account SET balance = :n WHERE balance >= 0' '\shell echo wrote :n' '\sleep 5 s' >bench.sql
    plays "$name" 1 "$stale" "$rule by \"SET balance\"" 'server db runs postgres with "schema.sql"' \
        'node a runs "pgbench -nf bench.sql -M prepared -D n=1 -t 2"' \
        'node b runs "sleep 3; pgbench -nf bench.sql -M prepared -D n=2 -t 1"'
    check 'explain shows its text' 0 explain --real p.fence
    says 'WHERE balance >= 0; BIND 1  => 1 row changed   <- the stale write'
fi

name='asyncpg'
if has_packages_for job_queue && has_packages_for clients; then
    cat >insert.py <<'END'
import asyncio, asyncpg
async def main():
    db = await asyncpg.connect()
    for i in range(20):
        await db.execute(f"/* migration */ CREATE TABLE {'t' * (i + 1)} (n int); INSERT INTO t VALUES (0) -- {'x' * 200}")
    await db.execute("INSERT INTO t VALUES ($1)", 7)
    print("wrote 1")
asyncio.run(main())
END
    plays 'a migration and a prepared statement' 0 'no harm' "$rule" 'server db runs postgres' 'node a runs "python3 insert.py"'
    check 'explain has one row for each' 0 explain --real p.fence
    says '(it changes the schema)  (20 times'
    says 'INSERT INTO t VALUES ($1); BIND 7  => 1 row changed'
    if [ "$(grep -c 'a -> db' out)" = 2 ]; then good; else bad 'it has more rows'; fi
fi

name=Redis
if has_packages_for deposit; then
    tasks() { # NAME STATUS TEXT ENDING STEPS-OF-A LINE...: b writes the key y after 3s
        what=$1 status=$2 text=$3 ending=$4 steps=$5
        shift 5
        plays "$what" "$status" "$text" "$rule $ending" 'server db runs redis' \
            "node a runs \"python3 -c \\\"import redis; from time import sleep; r = redis.Redis('db'); $steps\\\"\"" \
            'node b runs "sleep 3; redis-cli -h db SET y 2; echo wrote 2 y"' "$@"
    }
    in_flight="r.set('x', 1); r.set('y', 1); print('wrote 1 x'); sleep(5); r.incr('stats'); print('wrote 1 y')"
    tasks 'two writes in flight are no alarm' 4 'such as "SET x 1" and "INCRBY stats 1"' 'per key' "$in_flight"
    tasks 'also without keys' 4 'not judged' '' "$in_flight"
    tasks 'and hold once they are named' 0 'no harm' 'per key by "SET"' "$in_flight"
    tasks 'the next write does not stand for one in flight' 4 'not judged' 'per key by "SET"' \
        "r.set('x', 1); r.set('y', 1); print('wrote 1 x'); sleep(5); r.set('z', 1); print('wrote 1 y')"
    tasks 'two different writes in flight' 4 'not judged' 'per key' \
        "r.lpush('x', 1); r.set('y', 1); print('wrote 1 x'); sleep(5); r.incr('stats'); print('wrote 1 y')"
    tasks "another key's claim does not rule out a write" 4 'not judged' 'per key' \
        "print('got y token 1'); r.set('x', 1); print('wrote 1 x'); r.set('y', 1); sleep(5); print('got z token 1'); r.incr('n'); print('wrote 1 y')"
    tasks 'writes one after the other are exact' 1 'a wrote with token 1 (y)' 'per key' \
        "r.incr('token'); r.set('x', 1); print('wrote 1 x'); sleep(5); r.set('y', 1); print('wrote 1 y')"
    tasks 'a script after the write may be no change' 4 'not judged' 'by last change' \
        "r.set('y', 1); sleep(5); r.eval('return 1', 0); print('wrote 1 y')"
    says_not 'add `by last change`'
    tasks 'a claim in JSON' 0 'no harm' 'per key' \
        "import json; r.set('y', 0); sleep(5); print(json.dumps(dict(token=3, msg='acquired'))); r.set('y', 3); print('wrote 3 y')"
    tasks 'a release is no write without a line' 0 'no harm' 'by last change' \
        "r.register_script('return 1')(['y']); print('wrote 1'); sleep(5); r.register_script('return 2')(['y'])" \
        'at 2s: pause a for 1s'
    says_not 'Note'
    tasks 'a script that has refused a write gets no note' 0 'no harm' '' \
        "s = r.register_script('return tonumber(ARGV[1])'); s([], [1]); print('wrote 1'); r.get('n'); s([], [0])" \
        'before a sends "GET n": pause a for 5s'
    says_not 'Note'
    tasks 'a stale batch' 1 'a wrote with token 1 (y)' 'per key' "sleep(5); r.set('x', 1); r.set('y', 1); print('wrote 1 x'); print('wrote 1 y')"
    check 'explain marks what may be its write' 0 explain --real p.fence
    says 'SET y 1  => OK   <- may be the stale write'
    long=$(printf '%0200d' 0)
    tasks 'a long write and a long line' 1 "$stale" '' "sleep(5); r.mset(dict(p='$long', y=1)); print('$long wrote 1')"
    check 'explain shows both whole' 0 explain --real p.fence
    says '0 y 1  => OK   <- the stale write'
    says '0 wrote 1   <- the violation'

    plays 'a request that a cut delays' 1 "$stale" "$rule" 'server db runs redis' 'at 2s: cut a - db for 10s' \
        'node a runs "(echo ping; sleep 2; echo set x old) | redis-cli -h db; echo wrote 1"' \
        'node b runs "sleep 5; redis-cli -h db set x new; echo wrote 2"'
    check 'explain shows it when it is executed' 0 explain --real p.fence
    says '16.057s  a -> db: set x old  => OK  (sent at 3.000s, but delayed in the network)'
    plays 'its sender has given up' 4 'a delayed write of a committed after a later one of b' "$rule" \
        'server db runs redis' 'before a sends "set": delay a -> db by 9s' \
        'node a runs "timeout 2 redis-cli -h db set x old && echo wrote 1; sleep 12"' \
        'node b runs "sleep 5; redis-cli -h db set x new; echo wrote 2"'
fi

name='an old primary of Redis'
if has_packages_for split_brain; then
    for command in get set; do
        set -- 0 'no harm' "get('x')"
        [ $command = get ] || set -- 1 'cache1 confirmed "MULTI; SET x 1; EXEC"' "set('x', 1)"
        plays "a transaction with $command on an old primary" "$1" "$2" \
            'server cache runs sentinel down-after 2s failover-timeout 10s' \
            "node w runs \"python3 -c \\\"import redis, time; time.sleep(20); redis.Redis('cache1').pipeline().$3.execute()\\\"\"" \
            'at 12s: partition cache1 w | cache2 cache-s1 cache-s2 cache-s3'
    done
fi
conclude
