# A leader holds a lease in a shared SQLite file, and writes a report with its fencing token.
# An argument switches a mistake on: no-token, same-token, check-in-python or two-statements.
import os
import sqlite3
import sys
import time

MISTAKE = sys.argv[1] if len(sys.argv) > 1 else None
ME, LEASE = os.environ["NAME"], 10
db = sqlite3.connect("lease.db", isolation_level=None)


def acquire():
    """Returns the new token, or None while another node has the lease."""
    now = time.time()
    if MISTAKE == "two-statements":
        rows = db.execute("SELECT token + 1 FROM lease WHERE expires < ?", [now]).fetchall()
        if rows:
            db.execute("UPDATE lease SET owner = ?, token = ?, expires = ?", [ME, rows[0][0], now + LEASE])
    else:
        step = 0 if MISTAKE == "same-token" else 1
        rows = db.execute("UPDATE lease SET owner = ?, token = token + ?, expires = ? WHERE expires < ? "
                          "RETURNING token", [ME, step, now + LEASE, now]).fetchall()
    return rows[0][0] if rows else None


def renew(token):
    sql = "UPDATE lease SET expires = ? WHERE owner = ? AND token = ?"
    return db.execute(sql, [time.time() + LEASE, ME, token]).rowcount


def write(token, text):
    """Returns whether the report was written."""
    if MISTAKE == "check-in-python" and db.execute("SELECT token FROM report").fetchall()[0][0] > token:
        return False
    if MISTAKE in ("no-token", "check-in-python"):
        return db.execute("UPDATE report SET text = ?, token = ?", [text, token]).rowcount
    return db.execute("UPDATE report SET text = ?, token = ? WHERE token <= ?", [text, token, token]).rowcount


def lead(token):
    print("got the lease with token", token)
    while write(token, f"by {ME} at {time.time()}"):
        print("wrote with token", token)
        time.sleep(4)
        if not renew(token):
            break
    print("lost the lease")


while True:
    try:
        db.execute("CREATE TABLE IF NOT EXISTS lease AS SELECT '' owner, 0 token, 0 expires")
        db.execute("CREATE TABLE IF NOT EXISTS report AS SELECT '' text, 0 token")
        while (new_token := acquire()) is None:
            time.sleep(2)
        lead(new_token)
    except sqlite3.OperationalError as error:
        print("failed:", error)
        time.sleep(2)
