// Thirty tables with four routes each, and one of ROWS rows that no request uses.
import { createServer } from 'node:http';
import pg from 'pg';

const db = new pg.Pool({ host: 'db', user: 'postgres' });
const count = async (...query) => (await db.query(...query)).rowCount;

async function handle(method, table, id) {
  if (method === 'POST') return count(`INSERT INTO ${table} (n) VALUES (0)`);
  const found = await count(`SELECT * FROM ${table} WHERE id = $1`, [id]);
  if (found === 0 || method === 'GET') return found;
  return count(
    `${method === 'DELETE' ? `DELETE FROM ${table}` : `UPDATE ${table} SET n = n + 1`} WHERE id = $1`,
    [id],
  );
}

await db.query(
  `CREATE TABLE archive AS SELECT i AS id, repeat('words ', 8) AS note FROM generate_series(1, ${process.env.ROWS}) i`,
);
for (let shelf = 1; shelf <= 30; shelf += 1)
  await db.query(`CREATE TABLE shelf${shelf} (id serial PRIMARY KEY, n int)`);
createServer(async ({ method, url }, response) => {
  response.writeHead((await handle(method, ...url.split('/').slice(1))) > 0 ? 200 : 404).end();
}).listen(80);
