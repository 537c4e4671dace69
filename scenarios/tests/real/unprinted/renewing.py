"""A leader without fencing. A thread renews its lease, while the main thread waits in an event loop."""
import asyncio
import os
import threading
import time

import redis

r = redis.Redis.from_url(os.environ["REDIS_URL"])
while not r.set("lease", 1, nx=True, px=10000):
    time.sleep(2)
token = r.incr("epoch")
print("got token", token, flush=True)


def renew():
    own = redis.Redis.from_url(os.environ["REDIS_URL"])
    while True:
        time.sleep(2)
        own.pexpire("lease", 10000)


threading.Thread(target=renew, daemon=True).start()
asyncio.run(asyncio.sleep(5))
r.set("state", token)
print("wrote with token", token, flush=True)
