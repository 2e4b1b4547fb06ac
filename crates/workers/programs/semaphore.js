// npm install ioredis; locklab check --holders 3 -- node worker.js
const PERMITS = 3;
const TTL_MS = 10000; // longer than your slowest call

// A sorted set of holders, scored by their deadlines on the clock of Redis.
const ACQUIRE = `
local key, token, permits, ttl = KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3]
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now)
if redis.call('ZSCORE', key, token) then return 1 end -- a retry
if redis.call('ZCARD', key) >= permits then return 0 end
redis.call('ZADD', key, now + ttl, token)
if redis.call('PTTL', key) < tonumber(ttl) then redis.call('PEXPIRE', key, ttl) end
return 1
`;

import('ioredis').then(async ({ default: Redis }) => {
  const redis = new Redis(new URL(process.env.REDIS_URL).href, { maxRetriesPerRequest: 1 });
  const token = (await import('node:crypto')).randomUUID();
  if ((await redis.eval(ACQUIRE, 1, 'partner', token, PERMITS, TTL_MS)) === 1) {
    try {
      await fetch(`${process.env.LOCKLAB}/read`); // stands for your work
      await fetch(`${process.env.LOCKLAB}/write`);
    } finally {
      await redis.zrem('partner', token);
    }
  }
  redis.disconnect();
});
