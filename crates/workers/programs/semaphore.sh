#!/bin/sh
# apt-get install redis-tools curl; locklab check --holders 3 -- sh worker.sh
PERMITS=3
TTL_MS=2000 # longer than your slowest call

# A sorted set of holders, scored by their deadlines on the clock of Redis.
ACQUIRE="
local key, token, permits, ttl = KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3]
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now)
if redis.call('ZSCORE', key, token) then return 1 end -- a retry
if redis.call('ZCARD', key) >= permits then return 0 end
redis.call('ZADD', key, now + ttl, token)
if redis.call('PTTL', key) < tonumber(ttl) then redis.call('PEXPIRE', key, ttl) end
return 1
"

redis() { redis-cli --no-auth-warning -u "${REDIS_URL:?}" "$@"; }
token=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
if [ "$(redis EVAL "$ACQUIRE" 1 partner "$token" "$PERMITS" "$TTL_MS")" = 1 ]; then
  curl -s "$LOCKLAB/read" # stands for your work
  curl -s "$LOCKLAB/write"
  redis ZREM partner "$token"
fi
