# A job queue in PostgreSQL. A claim gives the job a new fencing token, and a thread renews its lease.
# An argument switches a mistake on: no-token, same-token, check-in-python or two-statements.
import os
import sys
import threading
import time

import psycopg2

MISTAKE = sys.argv[1] if len(sys.argv) > 1 else None
FREE = "FROM jobs WHERE result IS NULL AND expires < now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED"
db = psycopg2.connect(os.environ["DATABASE_URL"])
db.autocommit = True


def execute(sql, *values):
    """Returns the first row, or else the number of changed rows."""
    with db.cursor() as cursor:
        cursor.execute(sql, values)
        return cursor.fetchone() if cursor.description else cursor.rowcount


def claim():
    """Returns a job and its token, or None."""
    if MISTAKE == "two-statements":
        row = execute(f"SELECT id, token + 1 {FREE}")
        if row:
            execute("UPDATE jobs SET token = %s, expires = now() + '10s' WHERE id = %s", row[1], row[0])
        return row
    token = "1" if MISTAKE == "same-token" else "token + 1"
    return execute(f"UPDATE jobs SET token = {token}, expires = now() + '10s' WHERE id = (SELECT id {FREE}) "
                   "RETURNING id, token")


def heartbeat(job, token, finished):
    while not finished.wait(3):
        execute("UPDATE jobs SET expires = now() + '10s' WHERE id = %s AND token = %s", job, token)


def complete(job, token, result):
    """Returns whether the result was stored."""
    if MISTAKE == "check-in-python" and execute("SELECT token FROM jobs WHERE id = %s", job)[0] != token:
        return False
    if MISTAKE in ("no-token", "check-in-python"):
        return execute("UPDATE jobs SET result = %s WHERE id = %s", result, job)
    return execute("UPDATE jobs SET result = %s WHERE id = %s AND token = %s", result, job, token)


def work(job, token):
    print("claimed job", job, "with token", token)
    finished = threading.Event()
    threading.Thread(target=heartbeat, args=(job, token, finished), daemon=True).start()
    time.sleep(5)
    if complete(job, token, "by " + os.environ["NAME"]):
        print("completed with token", token, "job", job)
    finished.set()


while True:
    if claimed := claim():
        work(*claimed)
    else:
        time.sleep(2)
