# SPDX-License-Identifier: MIT
"""ways.py WAY: claims token 1, stores the value 1 in one of many ways, and prints its token. See ../clients_test.sh.

With WHEN=late it waits before its write, and with WHEN=early right after the write has committed.
Without an argument, it lists the ways, each with its store and with the end of its `line` line.
"""
import asyncio
import os
import sqlite3
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

UPDATE = "UPDATE t SET d = 1"
BY_UPDATE, BY_LAST = 'by "SET d"', "by last change"
ways = {}


def way(store, ending=""):
    def add(function):
        ways[function.__name__] = (store, ending, function)
        return function
    return add


def claimed():
    print("got token 1", flush=True)
    if os.environ["WHEN"] == "late":
        time.sleep(5)


def committed():
    if os.environ["WHEN"] == "early":
        time.sleep(5)


def report():
    print("wrote 1", flush=True)


def done():
    committed()
    report()


# --- psql ------------------------------------------------------------------------------------------------------------

def psql(*arguments, text=None):
    subprocess.run(["psql", "-X", *arguments], input=text, text=True, capture_output=True, check=False)


def by_psql(*arguments, text=None):
    psql("-c", "UPDATE lease SET token = 1")
    claimed()
    psql(*arguments, text=text)
    done()


@way("postgres")
def psql_long_answer():
    by_psql("-c", UPDATE + " RETURNING repeat('x', 20000)")


@way("postgres")
def psql_error_after_commit():
    by_psql("-c", f"BEGIN; {UPDATE}; COMMIT; SELECT 1/0")


@way("postgres")
def psql_function_in_second_column():
    by_psql("-c", "SELECT 'x;', -- it's here\n store(1)")


@way("postgres")
def psql_do_block():
    by_psql("-c", f"DO $body$ BEGIN {UPDATE}; END $body$")


@way("postgres")
def psql_copy():
    by_psql("-1", "-c", "TRUNCATE t", "-c", "COPY t FROM STDIN", text="1\n")


@way("postgres")
def psql_slow_statement_after_commit():
    psql("-c", "UPDATE lease SET token = 1")
    claimed()
    psql("-c", f"BEGIN; {UPDATE}; COMMIT; SELECT pg_sleep(5)")
    report()


# --- psycopg2 and psycopg --------------------------------------------------------------------------------------------

def psycopg2_cursor():
    import psycopg2
    db = psycopg2.connect("")
    cursor = db.cursor()
    cursor.execute("UPDATE lease SET token = 1")
    db.commit()
    claimed()
    return db, cursor


@way("postgres")
def psycopg2_transaction():
    db, cursor = psycopg2_cursor()
    cursor.execute("SELECT d FROM t FOR UPDATE")
    cursor.execute("UPDATE t SET d = %s", [1])
    db.commit()
    done()


@way("postgres", BY_LAST)
def psycopg2_read_after_write():
    db, cursor = psycopg2_cursor()
    cursor.execute("WITH u AS (UPDATE t SET d = 1 RETURNING d) SELECT count(*) FROM u")
    db.commit()
    committed()
    cursor.execute("SELECT max(d), now() FROM t")
    cursor.execute("UPDATE t SET d = 3 WHERE d = 9")
    db.commit()
    report()


@way("postgres")
def psycopg2_long_request():
    db, cursor = psycopg2_cursor()
    cursor.execute("UPDATE t SET d = 1 WHERE length(%s) > 0", ["x" * 5_000_000])
    db.commit()
    done()


@way("postgres")
def psycopg2_rollback_to_savepoint():
    db, cursor = psycopg2_cursor()
    cursor.execute("SAVEPOINT s")
    cursor.execute(UPDATE)
    report()
    cursor.execute("ROLLBACK TO s")
    db.commit()


@way("postgres")
def psycopg2_failure_in_savepoint():
    db, cursor = psycopg2_cursor()
    cursor.execute(UPDATE)
    cursor.execute("SAVEPOINT s")
    try:
        cursor.execute("SELECT 1/0")
    except db.Error:
        cursor.execute("ROLLBACK TO s")
    db.commit()
    done()


@way("postgres", BY_UPDATE)
def psycopg_pipeline():
    import psycopg
    with psycopg.connect(autocommit=True) as db:
        claimed()
        with db.pipeline() as pipeline:
            db.execute("SELECT %s::int", [1])
            pipeline.sync()
            db.execute("UPDATE t SET d = %s", [1])
            db.execute("UPDATE lease SET token = %s", [1])
        done()


# --- asyncpg ---------------------------------------------------------------------------------------------------------

def by_asyncpg(write):
    import asyncpg

    async def main():
        db = await asyncpg.connect()
        await db.fetchval("UPDATE lease SET token = $1 RETURNING token", 1)
        claimed()
        await write(db)
        done()
    asyncio.run(main())


@way("postgres")
def asyncpg_fetchval():
    by_asyncpg(lambda db: db.fetchval("UPDATE t SET d = $1 RETURNING d", 1))


@way("postgres")
def asyncpg_executemany():
    by_asyncpg(lambda db: db.executemany("UPDATE t SET d = $1", [(5,), (1,)]))


@way("postgres")
def asyncpg_transaction_after_an_error():
    async def write(db):
        await asyncio.gather(db.fetch("SELECT * FROM missing WHERE 1 = $1", 1), return_exceptions=True)
        async with db.transaction():
            await db.fetchrow("INSERT INTO lease (token) VALUES ($1) RETURNING *", 1)
            await db.execute("UPDATE t SET d = $1", 1)
    by_asyncpg(write)


@way("postgres", 'per key by "UPDATE"')
def asyncpg_two_tasks():
    import asyncpg

    async def task(db, key, sql):
        await db.execute(sql, 1)
        await asyncio.sleep(5 if key == "d" and os.environ["WHEN"] == "early" else 0.1)
        await db.execute("INSERT INTO lease VALUES ($1)", 1)
        print("wrote 1", key, flush=True)

    async def main():
        one, two = await asyncpg.connect(), await asyncpg.connect()
        claimed()
        await asyncio.gather(task(one, "d", "UPDATE t SET d = $1"), task(two, "other", "UPDATE lease SET token = $1"))
    asyncio.run(main())


# --- redis-py --------------------------------------------------------------------------------------------------------

def redis_client():
    import redis
    r = redis.Redis("db")
    r.set("lock", 1, nx=True)
    claimed()
    return r


@way("redis")
def redis_script_without_return():
    redis_client().register_script("redis.call('set', KEYS[1], 1)")(["d"])
    done()


@way("redis")
def redis_script_that_fails_after_its_write():
    r = redis_client()
    r.pipeline(transaction=False).eval("redis.call('set', 'd', 1); error('x')", 0).execute(raise_on_error=False)
    done()


@way("redis")
def redis_pipeline_with_an_error_first():
    redis_client().pipeline(transaction=False).lpush("lock", 1).set("d", 1).execute(raise_on_error=False)
    done()


@way("redis")
def redis_transaction():
    with redis_client().pipeline() as p:
        p.watch("d")
        p.get("d")
        p.multi()
        p.get("missing").set("d", 1).execute()
    done()


@way("redis")
def redis_getset():
    redis_client().getset("d", 1)
    done()


@way("redis")
def redis_long_value():
    redis_client().mset({"padding": "x\r\n+OK\r\n" * 700_000, "d": 1})
    done()


@way("redis", BY_LAST)
def redis_reads_after_write():
    r = redis_client()
    r.set("d", 1)
    committed()
    r.zcard("jobs")
    r.wait(0, 1)
    r.pipeline().get("d").execute()
    r.setnx("lock", 2)
    r.register_script("return redis.call('get', KEYS[1])")(["d"])
    report()


@way("redis")
def redis_discarded_transaction():
    r = redis_client()
    r.execute_command("MULTI")
    r.set("d", 1)
    report()
    r.execute_command("DISCARD")


@way("redis")
def redis_thread_pool_and_a_counter():
    r = redis_client()
    ThreadPoolExecutor().submit(r.set, "d", 1).result()
    if os.environ["WHEN"] == "early":
        threading.Event().wait(5)
    r.incr("stats")
    report()


# --- sqlite3 ---------------------------------------------------------------------------------------------------------

def sqlite_client(mode, path="db"):
    q = sqlite3.connect(path, isolation_level=None, check_same_thread=False).execute
    q(f"PRAGMA journal_mode = {mode}").fetchall()
    q("CREATE TABLE t AS SELECT 0 AS d")
    return q


def in_each_mode(ending=""):
    def add(function):
        for mode in ("delete", "wal"):
            ways[f"{function.__name__}_{mode}"] = ("sqlite", ending, lambda mode=mode: function(sqlite_client(mode)))
    return add


@in_each_mode()
def sqlite_thread_pool(q):
    claimed()
    for sql in ("BEGIN", UPDATE, "COMMIT"):
        asyncio.run(asyncio.to_thread(q, sql))
    done()


@in_each_mode('by "db"')
def sqlite_second_database(q):
    log = sqlite_client("delete", "log")
    claimed()
    q("BEGIN IMMEDIATE")
    log(UPDATE)
    q(UPDATE)
    q("COMMIT")
    done()


@in_each_mode(BY_LAST)
def sqlite_checkpoint(q):
    claimed()
    q(UPDATE)
    committed()
    q("PRAGMA wal_checkpoint(TRUNCATE)").fetchall()
    report()


@in_each_mode()
def sqlite_large_rollback(q):
    claimed()
    q("BEGIN")
    q(UPDATE)
    q("CREATE TABLE padding AS SELECT randomblob(3000000)")
    report()
    q("ROLLBACK")


@in_each_mode()
def sqlite_claim_and_write_in_one_transaction(q):
    if os.environ["WHEN"] == "late":
        time.sleep(5)
    q("BEGIN IMMEDIATE")
    print("got token 1")
    q(UPDATE)
    q("COMMIT")
    done()


if len(sys.argv) > 1:
    ways[sys.argv[1]][2]()
else:
    for name, (kind, line_ending, _) in ways.items():
        print(name, kind, line_ending)
