// Each request enqueues a bonus, and /delayed a second one for later. Run `kinds.py setup` first.
// Usage: node bullmq_shop.js serve | worker
const { Queue, Worker } = require('bullmq');
const { Pool } = require('pg');

const connection = { url: process.env.REDIS_URL };
const db = new Pool();

async function payBonus({ name }) {
  const { rows } = await db.query('SELECT n FROM counters WHERE id = 1');
  await db.query(`UPDATE counters SET n = ${name === '/broken' ? rows[0].n : 'n'} + 50 WHERE id = 1`);
}

if (process.argv[2] === 'worker') {
  new Worker('bonuses', payBonus, { connection, concurrency: 5 }).on('failed', (job, error) => console.error(error));
} else {
  const bonuses = new Queue('bonuses', { connection });
  require('node:http')
    .createServer(async (request, response) => {
      const [variant] = request.url.split('?');
      await bonuses.add(variant);
      if (variant === '/delayed') await bonuses.add('/broken', {}, { delay: 3_600_000 });
      response.end();
    })
    .listen(process.env.PORT, '127.0.0.1');
}
