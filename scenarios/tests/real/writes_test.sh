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
plays 'a write without its print gets a note' 0 'b seems to have written at 4.000s' "$rule by last change" "$a" "$b" \
    'before b prints "wrote": crash b'
plays 'a token with a comma' 2 'needs a token' "$rule" 'node a runs "echo wrote 1,001"'
plays 'too many file operations' 4 'operations on files' "$rule" "$b" 'limit events 20' \
    'node a runs "for i in $(seq 20); do echo >f; done; echo wrote 1"'
plays 'a line without a token' 2 'needs a token' "$rule" 'node a runs "echo wrote job 7 with token 1"'
plays 'a token that is too large' 2 'needs a token' "$rule" 'node a runs "echo wrote 99999999999999999999"'
plays 'a line without a key' 2 'and then the key' "$rule per key" 'node a runs "echo wrote 1"'
plays 'a misspelt meaning' 2 "did you mean 'write'" 'line "wrote" means writes' "$a"
plays 'by needs more' 2 'p.fence:2:29: error: expected `last change`' "$rule by UPDATE" "$a"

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

name=Redis
if has_packages_for deposit; then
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
conclude
