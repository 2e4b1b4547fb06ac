// rate-limiter-flexible's RateLimiterRedis, with 3 calls per 6 s.
const Redis = require('ioredis');
const { RateLimiterRedis } = require('rate-limiter-flexible');

async function main(storeClient) {
  const limiter = new RateLimiterRedis({ storeClient, points: 3, duration: 6 });
  if (await limiter.consume('stock').catch(() => false)) {
    await fetch(`${process.env.LOCKLAB}/read`);
    await fetch(`${process.env.LOCKLAB}/write`);
  }
}

const redis = new Redis(process.env.REDIS_URL, { maxRetriesPerRequest: 1 });
main(redis).finally(() => redis.disconnect());
