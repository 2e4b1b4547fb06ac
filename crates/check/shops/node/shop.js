// A shop that can sell its last unit twice. Usage: node shop.js setup|buy|restock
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

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exitCode = 1;
}

/** @param {string | undefined} command */
async function main(command) {
  if (command === 'setup') await setup();
  else if (command === 'restock') await Product.increment({ stock: 10 }, { where: { id: 1 } });
  else if (command !== 'buy') fail('Usage: node shop.js setup|buy|restock');
  else if (!(await buy(Number(process.env.BUYER)))) fail('sold out');
}

main(process.argv[2]).finally(() => db.close());
