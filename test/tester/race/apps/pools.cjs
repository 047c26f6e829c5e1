// A transaction whose writes use the pool, which gives up after a minute, as that of Knex does.
const { serve, isFixed } = require('./serve.cjs');

const pool = new (require('pg').Pool)({
  host: 'db',
  user: 'app',
  password: 'secret',
  database: 'app',
  connectionTimeoutMillis: 60_000,
});

async function sell() {
  const connection = await pool.connect();
  const db = isFixed ? connection : pool;
  try {
    await connection.query('BEGIN');
    await db.query('UPDATE shows SET sold = sold + 1');
    await db.query('INSERT INTO tickets VALUES (1)');
    return 201;
  } finally {
    await connection.query('COMMIT');
    connection.release();
  }
}

pool
  .query(
    'CREATE TABLE IF NOT EXISTS shows AS SELECT 0 AS sold; CREATE TABLE IF NOT EXISTS tickets (show int)',
  )
  .then(() => serve({ 'POST /tickets': () => sell().catch(() => 500) }));
