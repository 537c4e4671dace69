"""Inserts a row every three seconds. As in the model, it keeps its connection until a request fails or takes 2s."""
import os
import select
import time
import uuid

import psycopg2
from psycopg2.extensions import POLL_OK, POLL_READ


def finish(db):
    while (state := db.poll()) != POLL_OK:
        readers, writers = ([db], []) if state == POLL_READ else ([], [db])
        if not any(select.select(readers, writers, [], 2)):
            raise TimeoutError


primary = None
with open("acknowledged", "a", buffering=1) as file:
    while True:
        cart = uuid.uuid4().hex
        try:
            if primary is None:
                primary = psycopg2.connect(os.environ["DATABASE_URL"], async_=True)
                finish(primary)
            cursor = primary.cursor()
            cursor.execute("CREATE TABLE IF NOT EXISTS carts (cart text); INSERT INTO carts VALUES (%s)", [cart])
            finish(primary)
            print(cart, file=file)
        except (psycopg2.Error, TimeoutError) as error:
            print("failed:", type(error).__name__)
            if primary is not None:
                primary.close()
            primary = None
        time.sleep(3)
