// Purchases through node-postgres, postgres.js, Knex and Sequelize, correct and broken. cases.tsv says which are which,
// and schema.sh creates the tables. Usage: shop.js serve | VARIANT
const http = require('node:http');

const url = process.env.DATABASE_URL;

// A variant loads only the client that it uses.
function lazy(create) {
  let value;
  return () => (value ??= create());
}

// node-postgres

const pool = lazy(() => {
  const { Pool } = require('pg');
  return new Pool({ connectionString: url });
});

async function transaction(level, body) {
  const client = await pool().connect();
  // A lost connection also fails the query, which reports it.
  client.on('error', ignore);
  let broken;
  try {
    await client.query(`BEGIN ISOLATION LEVEL ${level}`);
    const result = await body(client);
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch((rollbackError) => (broken = rollbackError));
    throw error;
  } finally {
    client.release(broken);
    client.off('error', ignore);
  }
}

function ignore() {}

const readCommitted = (body) => transaction('READ COMMITTED', body);
const repeatableRead = (body) => transaction('REPEATABLE READ', body);
const isSerializationFailure = (error) => error.code === '40001';

function retry(isTransient, attempt) {
  return attempt().catch((error) => {
    if (!isTransient(error)) throw error;
    return retry(isTransient, attempt);
  });
}

async function firstRow(client, text, values) {
  const { rows } = await client.query(text, values);
  return rows[0];
}

async function anyRows(client, text, values) {
  const { rowCount } = await client.query(text, values);
  return rowCount > 0;
}

async function placeOrder(client, buyer) {
  await client.query('INSERT INTO orders (product_id, buyer) VALUES (1, $1)', [buyer]);
  return true;
}

async function sell(client, buyer, lockClause = '') {
  const { stock } = await firstRow(client, `SELECT stock FROM products WHERE id = $1${lockClause}`, [1]);
  if (stock < 1) return false;
  await client.query('UPDATE products SET stock = $1 WHERE id = 1', [stock - 1]);
  return placeOrder(client, buyer);
}

// The two buyers' stays overlap.
async function bookRoom(client, buyer) {
  const days = [10 + buyer, 14 + buyer];
  const overlapping = 'SELECT id FROM bookings WHERE room = 7 AND last_day > $1 AND first_day < $2';
  if (await anyRows(client, overlapping, days)) return false;
  await client.query('INSERT INTO bookings (room, first_day, last_day, buyer) VALUES (7, $1, $2, $3)', [...days, buyer]);
  return true;
}

function sellCart(ids, buyer) {
  return readCommitted(async (client) => {
    for (const id of ids) {
      await client.query('UPDATE products SET stock = stock - 1 WHERE id = $1', [id]);
    }
    return placeOrder(client, buyer);
  });
}

async function tryAdvisoryLock(client) {
  const { ok } = await firstRow(client, 'SELECT pg_try_advisory_xact_lock(1) AS ok');
  return ok;
}

// Uses three connections at once.
function countRows() {
  const tables = ['orders', 'bookings', 'products'];
  return Promise.all(tables.map((table) => pool().query(`SELECT count(*) FROM ${table}`)));
}

// postgres.js

const postgres = lazy(async () => {
  // It is an ES module, and `import` alone does not search NODE_PATH.
  const { default: connect } = await import(require.resolve('postgres'));
  return connect(url);
});

async function postgresJsSell(buyer, { lock }) {
  const sql = await postgres();
  return sql.begin(async (tx) => {
    const [{ stock }] = await tx`SELECT stock FROM products WHERE id = ${1} ${lock ? tx`FOR UPDATE` : tx``}`;
    if (stock < 1) return false;
    // Pipelined: the INSERT is sent before the UPDATE is answered.
    await Promise.all([
      tx`UPDATE products SET stock = ${stock - 1} WHERE id = 1`,
      tx`INSERT INTO orders (buyer) VALUES (${buyer})`,
    ]);
    return true;
  });
}

// Knex

const knex = lazy(() => {
  const client = process.env.DB_CONNECTION === 'mysql' ? 'mysql2' : 'pg';
  return require('knex')({ client, connection: url });
});

function knexSell(buyer, { lock }) {
  return knex().transaction(async (trx) => {
    const query = trx('products').where({ id: 1 });
    const product = await (lock ? query.forUpdate() : query).first();
    if (product.stock < 1) return false;
    await trx('products').where({ id: 1 }).decrement('stock', 1);
    await trx('orders').insert({ product_id: 1, buyer });
    return true;
  });
}

// Sequelize

const sequelize = lazy(() => {
  const { Sequelize, INTEGER } = require('sequelize');
  const db = new Sequelize(url, { logging: false, define: { underscored: true } });
  return { db, Product: db.define('product', { stock: INTEGER }), Order: db.define('order', { buyer: INTEGER }) };
});

function sequelizeSell(buyer, { lock, readInTransaction }) {
  const { db, Product, Order } = sequelize();
  return db.transaction(async (tx) => {
    const product = await Product.findByPk(1, { lock, transaction: readInTransaction ? tx : undefined });
    if (product.stock < 1) return false;
    await product.update({ stock: product.stock - 1 }, { transaction: tx });
    await Order.create({ buyer }, { transaction: tx });
    return true;
  });
}

// A variant takes the buyer's number, and resolves to whether it succeeded.
const variants = {
  plain: (buyer) => readCommitted((client) => sell(client, buyer)),
  repeatable_read: (buyer) => repeatableRead((client) => sell(client, buyer)),
  for_update_no_txn: (buyer) => sell(pool(), buyer, ' FOR UPDATE'),
  skip_locked: (buyer) =>
    readCommitted(async (client) => {
      const locked = await anyRows(client, 'SELECT id FROM products WHERE id = 1 FOR UPDATE SKIP LOCKED');
      return locked && sell(client, buyer);
    }),

  advisory: (buyer) =>
    readCommitted(async (client) => {
      await client.query('SELECT pg_advisory_xact_lock(1)');
      return sell(client, buyer);
    }),
  advisory_no_txn: async (buyer) => {
    await pool().query('SELECT pg_advisory_xact_lock(1)');
    return variants.plain(buyer);
  },
  advisory_try: (buyer) => readCommitted(async (client) => (await tryAdvisoryLock(client)) && sell(client, buyer)),
  advisory_try_ignored: (buyer) =>
    readCommitted(async (client) => {
      await tryAdvisoryLock(client);
      return sell(client, buyer);
    }),
  advisory_early_unlock: (buyer) =>
    readCommitted(async (client) => {
      await client.query('SELECT pg_advisory_lock(1)');
      try {
        return await sell(client, buyer);
      } finally {
        await client.query('SELECT pg_advisory_unlock(1)');
      }
    }),
  retry_any_error: (buyer) => retry(() => true, () => variants.advisory(buyer)),

  room: (buyer) => readCommitted((client) => bookRoom(client, buyer)),
  room_rr: (buyer) => repeatableRead((client) => bookRoom(client, buyer)),
  // The statement that waits for the lock has already taken the snapshot.
  room_rr_advisory: (buyer) =>
    repeatableRead(async (client) => {
      await client.query('SELECT pg_advisory_xact_lock(7)');
      return bookRoom(client, buyer);
    }),
  room_serializable: (buyer) =>
    retry(isSerializationFailure, () => transaction('SERIALIZABLE', (client) => bookRoom(client, buyer))),

  // One statement each, with an implicit commit.
  not_exists: (buyer) =>
    anyRows(
      pool(),
      `INSERT INTO redemptions (code, buyer) SELECT 'X', $1
       WHERE NOT EXISTS (SELECT 1 FROM redemptions WHERE code = 'X')`,
      [buyer],
    ),
  one_cte: (buyer) =>
    anyRows(
      pool(),
      `WITH p AS (UPDATE products SET stock = stock - 1 WHERE id = 1 AND stock > 0 RETURNING id)
       INSERT INTO orders (product_id, buyer) SELECT id, $1 FROM p`,
      [buyer],
    ),
  // No parameter, so that it is a simple query. buy.sql has the function.
  procedure: async (buyer) => (await firstRow(pool(), `SELECT buy(${buyer}) AS ok`)).ok,

  cart_unsorted: (buyer) => sellCart(buyer === 1 ? [1, 2] : [2, 1], buyer),
  cart_sorted: (buyer) => sellCart([1, 2], buyer),

  parallel_reads: (buyer) => countRows().then(() => variants.plain(buyer)),
  parallel_reads_locked: (buyer) => countRows().then(() => variants.advisory(buyer)),

  // A broken lock, which takes two pauses to expose.
  flag_lock: async (buyer) => {
    const flag = await firstRow(pool(), 'SELECT lock_version FROM products WHERE id = 1');
    if (flag.lock_version) return false;
    await pool().query('UPDATE products SET lock_version = 1 WHERE id = 1');
    try {
      return await sell(pool(), buyer);
    } finally {
      await pool().query('UPDATE products SET lock_version = 0 WHERE id = 1');
    }
  },

  postgresjs_plain: (buyer) => postgresJsSell(buyer, { lock: false }),
  postgresjs_for_update: (buyer) => postgresJsSell(buyer, { lock: true }),
  knex_plain: (buyer) => knexSell(buyer, { lock: false }),
  knex_for_update: (buyer) => knexSell(buyer, { lock: true }),
  sequelize_plain: (buyer) => sequelizeSell(buyer, { lock: false, readInTransaction: true }),
  sequelize_lock: (buyer) => sequelizeSell(buyer, { lock: true, readInTransaction: true }),
  sequelize_lock_no_txn: (buyer) => sequelizeSell(buyer, { lock: true, readInTransaction: false }),
};

async function respond(request, response) {
  const { pathname, searchParams } = new URL(request.url, process.env.APP_URL);
  try {
    const succeeded = await variants[pathname.slice(1)](Number(searchParams.get('buyer')));
    response.statusCode = succeeded ? 200 : 409;
  } catch (error) {
    console.error(error.message);
    // A serialization failure, or the violation of a unique or an exclusion constraint.
    response.statusCode = ['40001', '23505', '23P01'].includes(error.code) ? 409 : 500;
  }
  response.end();
}

const command = process.argv[2];
if (command === 'serve') {
  http.createServer(respond).listen(Number(process.env.PORT), '127.0.0.1');
} else {
  variants[command](Number(process.env.BUYER)).then((succeeded) => process.exit(succeeded ? 0 : 1));
}
