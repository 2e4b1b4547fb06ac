# pip install redis; locklab check --holders 3 -- python3 worker.py
import os
import secrets
from urllib.request import urlopen

import redis

PERMITS = 3
TTL_MS = 10000  # longer than your slowest call

# A sorted set of holders, scored by their deadlines on the clock of Redis.
ACQUIRE = """
local key, token, permits, ttl = KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3]
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now)
if redis.call('ZSCORE', key, token) then return 1 end -- a retry
if redis.call('ZCARD', key) >= permits then return 0 end
redis.call('ZADD', key, now + ttl, token)
if redis.call('PTTL', key) < tonumber(ttl) then redis.call('PEXPIRE', key, ttl) end
return 1
"""

client = redis.Redis.from_url(os.environ["REDIS_URL"])
token = secrets.token_hex(16)
if client.eval(ACQUIRE, 1, "partner", token, PERMITS, TTL_MS) == 1:
    try:
        urlopen(os.environ["LOCKLAB"] + "/read").close()  # stands for your work
        urlopen(os.environ["LOCKLAB"] + "/write").close()
    finally:
        client.zrem("partner", token)
