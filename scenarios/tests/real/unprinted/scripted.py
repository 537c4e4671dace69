"""A leader whose write is a Lua script, or a function. The argument chooses which."""
import os
import sys
import time

import redis

CHECK = "if redis.call('GET','epoch') ~= ARGV[1] then return 0 end"
WRITE = "redis.call('SET','state',ARGV[1])"
IS_OK = "local ok = redis.call('GET','epoch') == ARGV[1]"
SCRIPTS = {
    "check-first": f"{CHECK} {WRITE} return 1",
    "write-first": f"{WRITE} {CHECK} return 1",
    "count-first": f"redis.call('INCR','attempts') {CHECK} {WRITE} return 1",
    "write-in-refusal": f"{IS_OK} if not ok then {WRITE} return 0 end {WRITE} return 1",
    "write-behind-check": f"{IS_OK} if ok then redis.call('SET','fence',ARGV[1]) end {WRITE} return ok",
    "write-between-checks": f"if not ARGV[1] then return 0 end {WRITE} {CHECK} return 1",
    "answer-is-condition": f"{IS_OK} if ok then -- if it's ours, the end\n {WRITE} end return ok",
    "two-successes": f"{IS_OK} if ARGV[1] == 'end' then {WRITE} return 1 elseif ok then {WRITE} return 1 end return 0",
}
LIBRARY = f"""#!lua name=l
redis.register_function('write', function(KEYS, ARGV) {CHECK} {WRITE} return 1 end)
redis.register_function('peek', function() return redis.call('GET','epoch') end)"""
HIDDEN_WRITE = LIBRARY.replace("name=l\n", "name=l\nlocal function note() redis.call('INCR','n') end\n").replace(
    "function() return", "function() note() return")

r = redis.Redis.from_url(os.environ["REDIS_URL"])
while not r.set("lease", 1, nx=True, px=10000):
    time.sleep(2)
token = r.incr("epoch")
print("got token", token, flush=True)
if sys.argv[1] in ("function", "helper"):
    r.function_load(LIBRARY if sys.argv[1] == "function" else HIDDEN_WRITE, replace=True)
    time.sleep(5)
    ok = r.fcall("write", 0, token)
    r.fcall("peek", 0)
else:
    time.sleep(5)
    ok = r.eval(SCRIPTS[sys.argv[1]], 0, token)
print("wrote with token" if ok else "refused with token", token, flush=True)
