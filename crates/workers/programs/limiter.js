// npm install ioredis; locklab check --rate 3/2s -- node worker.js
const LIMIT = 3;
const WINDOW_MS = 2000;

// A sliding log: a sorted set of the admitted calls, scored by the clock of Redis.
const ADMIT = `
local key, token, limit, window = KEYS[1], ARGV[1], tonumber(ARGV[2]), ARGV[3]
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', key, '-inf', now - window)
if redis.call('ZSCORE', key, token) then return 1 end -- a retry
if redis.call('ZCARD', key) >= limit then return 0 end
redis.call('ZADD', key, now, token)
redis.call('PEXPIRE', key, window)
return 1
`;

import('ioredis').then(async ({ default: Redis }) => {
  const redis = new Redis(new URL(process.env.REDIS_URL).href, { maxRetriesPerRequest: 1 });
  const token = (await import('node:crypto')).randomUUID();
  if ((await redis.eval(ADMIT, 1, 'partner', token, LIMIT, WINDOW_MS)) === 1) {
    await fetch(`${process.env.LOCKLAB}/read`); // stands for your work
    await fetch(`${process.env.LOCKLAB}/write`);
  }
  redis.disconnect();
});
