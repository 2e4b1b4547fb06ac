// A shop that can sell its last unit twice. Usage: node shop.js setup|serve|buy|restock
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { DataTypes, Sequelize } = require('sequelize');

const db = new Sequelize(process.env.DATABASE_URL, {
  logging: false,
  define: { timestamps: false, underscored: true },
});
const Product = db.define('product', { stock: { type: DataTypes.INTEGER, allowNull: false } });
const Order = db.define('order', { buyer: { type: DataTypes.INTEGER, allowNull: false } });
Product.hasMany(Order);

async function setup() {
  await db.sync();
  await Product.create({ stock: 1 });
}

/**
 * @param {number} buyer
 * @returns {Promise<boolean>} false if the product is sold out
 */
function buy(buyer) {
  return db.transaction(async (transaction) => {
    // FIX: const product = await Product.findByPk(1, { transaction, lock: transaction.LOCK.UPDATE });
    const product = await Product.findByPk(1, { transaction });
    if (product.stock < 1) return false;
    await product.update({ stock: product.stock - 1 }, { transaction });
    await product.createOrder({ buyer }, { transaction });
    return true;
  });
}

async function restock() {
  await Product.increment({ stock: 10 }, { where: { id: 1 } });
}

/**
 * There is no login, and so no CSRF token.
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
async function handle(request, response) {
  const [path] = request.url.split('?');
  switch (`${request.method} ${path}`) {
    case 'GET /':
      return sendPage(response, 200);
    case 'POST /buy': {
      const buyer = new URLSearchParams(await text(request)).get('buyer') ?? '1';
      if (!/^\d{1,9}$/.test(buyer)) {
        return sendPage(response, 400, 'The buyer must be a number of 1 to 9 digits.');
      }
      if (!(await buy(Number(buyer)))) return sendPage(response, 409, 'The sneakers are sold out.');
      return response.writeHead(303, { Location: '/' }).end();
    }
    case 'POST /restock':
      await restock();
      return response.writeHead(303, { Location: '/' }).end();
    default:
      return response.writeHead(404).end();
  }
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {number} status
 * @param {string} [error] HTML, so never text from a user
 */
async function sendPage(response, status, error) {
  const product = await Product.findByPk(1);
  const orders = await Order.findAll({ order: ['id'] });
  const items = orders.map((order) => `<li>Order ${order.id}, for buyer ${order.buyer}</li>`);
  response.writeHead(status, { 'Content-Type': 'text/html; charset=utf-8' }).end(`<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Node shop</title>
<link rel="icon" href="data:,">
<style>
  :root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif }
  main { max-width: 26rem; margin: 3rem auto; padding: 0 1rem }
  form { margin: 1rem 0 }
  input, button { font: inherit; padding: .4rem .8rem; border: 1px solid gray; border-radius: 6px }
  input { width: 5rem }
  .primary { background: #1d4ed8; border-color: #1d4ed8; color: white }
  [role=alert] { padding: .6rem 1rem; border-radius: 6px; background: #fee2e2; color: #991b1b }
</style>
<main>
  <h1>Node shop</h1>
  ${error ? `<p role="alert">${error}</p>` : ''}
  <p>Sneakers in stock: <strong>${product.stock}</strong></p>
  <form method="post" action="/buy">
    <label>Buyer number <input name="buyer" type="number" min="1" value="1" required></label>
    <button class="primary">Buy a pair</button>
  </form>
  <form method="post" action="/restock"><button>Restock 10 pairs</button></form>
  <h2>Orders</h2>
  <ul>
    ${items.join('') || '<li>No orders yet</li>'}
  </ul>
</main>
</html>`);
}

function serve() {
  const server = createServer((request, response) => {
    handle(request, response).catch((error) => {
      console.error(error);
      response.writeHead(500).end();
    });
  });
  server.listen(Number(process.env.PORT), '127.0.0.1');
}

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exitCode = 1;
}

/** @param {string | undefined} command */
async function main(command) {
  if (command === 'setup') await setup();
  else if (command === 'restock') await restock();
  else if (command !== 'buy') fail('Usage: node shop.js setup|serve|buy|restock');
  else if (!(await buy(Number(process.env.BUYER)))) fail('sold out');
}

if (process.argv[2] === 'serve') serve();
else main(process.argv[2]).finally(() => db.close());
