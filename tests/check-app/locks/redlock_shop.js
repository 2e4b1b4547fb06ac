// A purchase under node-redlock's using(), which renews the lock. ../schema.sh creates the tables.
const http = require('node:http');
const Redis = require('ioredis');
const { Pool } = require('pg');
const { default: Redlock, ExecutionError } = require('redlock');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
const redlock = new Redlock([new Redis(process.env.REDIS_URL)], { retryCount: 0 });

async function sell(rowLock, signal) {
  const db = await pool.connect();
  try {
    await db.query('BEGIN');
    const { rows } = await db.query(`SELECT stock FROM products WHERE id = 1${rowLock}`);
    const canSell = rows[0].stock > 0 && !signal.aborted;
    if (canSell) {
      await db.query('UPDATE products SET stock = $1 WHERE id = 1', [rows[0].stock - 1]);
      await db.query('INSERT INTO orders (product_id) VALUES (1)');
    }
    await db.query('COMMIT');
    return canSell ? 201 : 410;
  } catch (error) {
    await db.query('ROLLBACK');
    throw error;
  } finally {
    db.release();
  }
}

async function handle(request, response) {
  const rowLock = request.url.startsWith('/for_update') ? ' FOR UPDATE' : '';
  try {
    response.statusCode = await redlock.using(['product:1'], 5000, (it) => sell(rowLock, it));
  } catch (error) {
    response.statusCode = error instanceof ExecutionError ? 409 : 500;
    if (response.statusCode === 500) console.error(error);
  }
  response.end();
}

http.createServer(handle).listen(process.env.PORT, '127.0.0.1');
