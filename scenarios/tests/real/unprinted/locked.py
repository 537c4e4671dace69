"""A worker without fencing. redis-py raises at the end of the block if the lock has expired."""
import os
import time

import redis

r = redis.Redis.from_url(os.environ["REDIS_URL"])
with r.lock("lock", timeout=10, sleep=2):
    token = r.incr("epoch")
    print("got token", token, flush=True)
    time.sleep(5)
    r.set("state", token)
print("wrote with token", token, flush=True)
