// The application of server.py, on node-postgres.
const { createServer } = require('node:http');
const { Pool } = require('pg');

const KEY = '3f0c2a9e-6d1b-4c57-9a10-5b7e8d2c4f61';
const db = new Pool({ connectionString: process.env.DATABASE_URL });

createServer(async (request, response) => {
  const [{ n }] = (await db.query('SELECT n FROM counters WHERE id = $1', [KEY])).rows;
  const next = request.url === '/add' ? n + 1 : 2 * n;
  await db.query('UPDATE counters SET n = $1 WHERE id = $2', [next, KEY]);
  response.writeHead(204).end();
}).listen(process.env.PORT, '127.0.0.1');
