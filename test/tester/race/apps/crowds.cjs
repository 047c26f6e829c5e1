// Ten seats, a pool of ten connections, and deliveries that repeat or overtake each other.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const credit = (table) => async (_, headers) => {
  await query(`INSERT INTO ${table} VALUES ($1) ON CONFLICT DO NOTHING`, [
    isFixed ? (headers['webhook-id'] ?? '') : null,
  ]);
  return 200;
};

create(`CREATE TABLE events AS SELECT 10 AS seats; CREATE TABLE guests (name text UNIQUE); CREATE TABLE notes (id int);
  CREATE TABLE credits (event text UNIQUE); CREATE TABLE points (event text UNIQUE); CREATE TABLE states AS SELECT 0 AS version`).then(
  () =>
    serve({
      'POST /guests': ({ name }) =>
        transact(async (sql) => {
          const [{ seats }] = await sql(`SELECT seats FROM events ${isFixed ? 'FOR UPDATE' : ''}`);
          const [{ count }] = await sql('SELECT count(*) FROM guests');
          if (count >= seats) return 422;
          return (await sql('INSERT INTO guests VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1', [name]))
            .length > 0
            ? 201
            : 409;
        }),
      'POST /notes': () =>
        transact(async (sql) => {
          await sql('INSERT INTO notes VALUES (1)');
          await (isFixed ? sql : query)('SELECT now()');
          return 201;
        }),
      'POST /credits': credit('credits'),
      'POST /points': credit('points'),
      'POST /state': ({ version }) =>
        query(`UPDATE states SET version = $1 ${isFixed ? 'WHERE version < $1' : ''}`, [version]).then(
          () => 200,
        ),
    }),
);
