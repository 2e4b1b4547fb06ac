// npm install ioredis; locklab check -- node worker.js
const release = "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";
import('ioredis').then(async ({ default: Redis }) => {
  const redis = new Redis(new URL(process.env.REDIS_URL).href, { maxRetriesPerRequest: 1 });
  const token = (await import('node:crypto')).randomUUID();
  if (await redis.set('stock', token, 'NX', 'PX', 2000)) { // replace with your own lock
    try {
      // Stands for your work. If that blocks the event loop, use a synchronous call here.
      await fetch(`${process.env.LOCKLAB}/read`);
      await fetch(`${process.env.LOCKLAB}/write`);
    } finally {
      await redis.eval(release, 1, 'stock', token);
    }
  }
  redis.disconnect();
});
