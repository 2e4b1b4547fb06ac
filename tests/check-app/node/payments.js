// A charge through Stripe's SDK, and a BullMQ job that pays a bonus. Run `kinds.py setup` first.
// Usage: node payments.js charge|worker broken|fixed, or node payments.js serve
const { Pool } = require('pg');

const [role, variant] = process.argv.slice(2);
const db = new Pool({ connectionString: process.env.DATABASE_URL, allowExitOnIdle: true });
const connection = { url: process.env.REDIS_URL };

async function charge() {
  const stub = new URL(process.env.STUB_URL);
  const stripe = require('stripe')('sk_test_key', { host: stub.hostname, port: stub.port, protocol: 'http' });
  const { rows } = await db.query("SELECT value FROM meta WHERE name = 'state'");
  if (rows[0].value !== 'open') return;
  const options = variant === 'fixed' ? { idempotencyKey: 'invoice-1' } : { maxNetworkRetries: 0 };
  const payment = await stripe.paymentIntents.create({ amount: 1200, currency: 'eur' }, options);
  await db.query("UPDATE meta SET value = $1 WHERE name = 'state'", [payment.id]);
}

function serve() {
  const bonuses = new (require('bullmq').Queue)('bonuses', { connection });
  require('node:http')
    .createServer(async (request, response) => {
      await db.query('UPDATE counters SET n = n + 1000 WHERE id = 1');
      await bonuses.add('bonus', { cents: 50 });
      response.end();
    })
    .listen(process.env.PORT, '127.0.0.1');
}

async function payBonus({ data }) {
  if (variant === 'fixed') return db.query('UPDATE counters SET n = n + $1 WHERE id = 1', [data.cents]).then(() => {});
  const { rows } = await db.query('SELECT n FROM counters WHERE id = 1');
  await db.query('UPDATE counters SET n = $1 WHERE id = 1', [rows[0].n + data.cents]);
}

function worker() {
  new (require('bullmq').Worker)('bonuses', payBonus, { connection }).on('failed', (job, error) => console.error(error));
}

({ charge, serve, worker })[role]();
