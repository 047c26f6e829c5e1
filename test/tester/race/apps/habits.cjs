// Correct routes that look wrong, and a lost update in the fourth mutation behind one route.
const { randomBytes } = require('node:crypto');
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

async function save(sql, table) {
  const [{ version }] = await sql(`SELECT version FROM ${table}`);
  return (
    (await sql(`UPDATE ${table} SET version = version + 1 WHERE version = $1 RETURNING 1`, [version]))
      .length > 0
  );
}

// A retry skips a number of the sequence, which is also copied into JSON.
const addCard = () =>
  transact(async (sql) => {
    const [{ count }] = await sql('SELECT count(*) FROM cards');
    const [{ id }] = await sql('INSERT INTO cards (position) VALUES ($1) RETURNING id', [count]);
    await sql('INSERT INTO events VALUES ($1)', [{ card: id, link: `/cards/${id}` }]);
    return 201;
  }, 'ISOLATION LEVEL SERIALIZABLE').catch((error) =>
    error.code === '40001' ? addCard() : Promise.reject(error),
  );

const routes = {
  // It refuses with status 200.
  'POST /form': async () => ((await save(query, 'forms')) ? 302 : [200, 'The form has changed. Try again.']),
  // It logs its refusal.
  'POST /cart': () =>
    transact(async (sql) => {
      const status = (await save(sql, 'carts')) ? 200 : 409;
      await sql('INSERT INTO audit VALUES ($1)', [status]);
      return status;
    }),
  'POST /cards': addCard,
  // The new ID is the name of a field.
  'POST /users': async () => {
    const id = String.fromCharCode(...randomBytes(10).map((byte) => 97 + (byte % 26)));
    if ((await query('SELECT FROM users')).length > 0) return 409;
    const rows = await query("INSERT INTO users VALUES ($1, 'ann', $2) ON CONFLICT DO NOTHING RETURNING 1", [
      id,
      { [id]: 'owner' },
    ]);
    return rows.length > 0 ? 201 : 409;
  },
  'POST /graphql': async (body) => {
    const [, field] = /^mutation\{(\w+)/.exec(body.query) ?? [];
    if (field === undefined) return 400;
    if (field !== 'sell') return query(`INSERT INTO ${field} VALUES (1)`).then(() => 200);
    const [{ units }] = await query('SELECT units FROM stock');
    await query(`UPDATE stock SET units = ${isFixed ? 'units' : units} - 1`);
    return 200;
  },
};

create(`CREATE TABLE forms AS SELECT 0 AS version; CREATE TABLE carts AS SELECT 0 AS version; CREATE TABLE audit (status int);
  CREATE TABLE cards (id serial PRIMARY KEY, position int); CREATE TABLE events (payload jsonb);
  CREATE TABLE users (id text PRIMARY KEY, name text UNIQUE, access jsonb);
  CREATE TABLE a (n int); CREATE TABLE b (n int); CREATE TABLE c (n int); CREATE TABLE stock AS SELECT 10 AS units`).then(
  () => serve(routes),
);
