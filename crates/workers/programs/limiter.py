# pip install redis; locklab check --rate 3/2s -- python3 worker.py
import os
import secrets
from urllib.request import urlopen

import redis

LIMIT = 3
WINDOW_MS = 2000

# A sliding log: a sorted set of the admitted calls, scored by the clock of Redis.
ADMIT = """
local key, token, limit, window = KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3]
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now - window)
if redis.call('ZSCORE', key, token) then return 1 end -- a retry
if redis.call('ZCARD', key) >= limit then return 0 end
redis.call('ZADD', key, now, token)
redis.call('PEXPIRE', key, window)
return 1
"""

client = redis.Redis.from_url(os.environ["REDIS_URL"])
if client.eval(ADMIT, 1, "partner", secrets.token_hex(16), LIMIT, WINDOW_MS) == 1:
    urlopen(os.environ["LOCKLAB"] + "/read").close()  # stands for your work
    urlopen(os.environ["LOCKLAB"] + "/write").close()
