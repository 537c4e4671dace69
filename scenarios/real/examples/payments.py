# Adds 10 every five seconds, at whichever replica takes writes.
import os
import time
import psycopg2

for _ in range(10):
    try:
        with psycopg2.connect(host=os.environ["PGHOSTS"], target_session_attrs="read-write", connect_timeout=2) as db:
            db.cursor().execute("UPDATE account SET balance = balance + 10")
        print("deposited")
    except psycopg2.Error as e:
        print("failed:", type(e).__name__)
    time.sleep(5)
