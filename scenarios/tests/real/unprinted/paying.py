"""A worker with a fenced UPDATE. The argument says what else it inserts, and in which transaction."""
import os
import sys
import time

import psycopg2

db = psycopg2.connect(os.environ["DATABASE_URL"])
q = db.cursor()
row = None
for _ in range(10):
    q.execute("UPDATE jobs SET token = token + 1, until = now() + '10s' "
              "WHERE NOT done AND until < now() RETURNING token")
    row = q.fetchone()
    db.commit()
    if row:
        break
    time.sleep(2)
if not row:
    sys.exit()
print(f"claimed job=1 token={row[0]}", flush=True)
time.sleep(5)
q.execute("UPDATE jobs SET done = true WHERE token = %s", row)
ok = q.rowcount
if sys.argv[1] == "pays-apart":
    db.commit()
if sys.argv[1].startswith("pays"):
    q.execute("INSERT INTO payments VALUES (%s)", row)
if not ok and sys.argv[1].endswith("audits"):
    q.execute("INSERT INTO audit VALUES (%s)", row)
db.commit()
print("completed" if ok else "fenced", f"job=1 token={row[0]}", flush=True)
