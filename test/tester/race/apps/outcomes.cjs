// Bugs that only show in an exact comparison, or outside of the data.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const shared = {};

const guard = (work) =>
  transact(async (sql) => {
    if (isFixed) await sql('SELECT pg_advisory_xact_lock(1)');
    return work(sql);
  });

const routes = {
  // A month is lost.
  'POST /renew': () =>
    guard(async (sql) => {
      const [{ paid_until }] = await sql('SELECT * FROM plans');
      await sql('UPDATE plans SET paid_until = $1', [new Date(+paid_until + 30 * 86_400_000)]);
      return 200;
    }),
  // A seat is given out twice.
  'POST /tickets': () =>
    guard(async (sql) => {
      const [{ count }] = await sql('SELECT count(*) FROM tickets');
      await sql('INSERT INTO tickets (seat_id) VALUES ($1)', [Number(count) + 1]);
      return 201;
    }),
  // A one-time code logs in twice.
  'POST /login': () =>
    guard(async (sql) => {
      if ((await sql('SELECT FROM codes WHERE used_at IS NULL')).length === 0) return 401;
      await sql('UPDATE codes SET used_at = now()');
      return 200;
    }),
  // An order is charged twice.
  'POST /pay': async () => {
    if ((await query('SELECT FROM orders WHERE paid')).length > 0) return 200;
    const headers = { 'idempotency-key': isFixed ? 'order-1' : crypto.randomUUID() };
    await new Promise((done) =>
      require('node:http').request('http://provider/charges', { method: 'POST', headers }, done).end(),
    );
    await query('UPDATE orders SET paid = true');
    return 200;
  },
  // A refusal never ends its transaction.
  'POST /claim': () =>
    new Promise((respond) =>
      transact(async (sql) => {
        if ((await sql('SELECT FROM prizes WHERE taken')).length > 0)
          return isFixed ? 409 : new Promise(() => respond(409));
        return (await sql('UPDATE prizes SET taken = true WHERE NOT taken RETURNING 1')).length > 0
          ? 200
          : 409;
      }).then(respond),
    ),
  // The race is inside one statement.
  'POST /join': () =>
    query(
      "INSERT INTO members SELECT 'ada' WHERE NOT EXISTS (SELECT FROM members) ON CONFLICT DO NOTHING",
    ).then(() => 200),
  // A request gets the result of another.
  'POST /builds': async ({ source }) => {
    const compiler = isFixed ? {} : shared;
    compiler.output = source.toUpperCase();
    await query('INSERT INTO builds VALUES ($1)', [source]);
    return [200, compiler];
  },
};

create(`CREATE TABLE plans AS SELECT now() + interval '30 days' AS paid_until;
  CREATE TABLE tickets (id serial PRIMARY KEY, seat_id int);
  CREATE TABLE codes AS SELECT null::timestamptz AS used_at;
  CREATE TABLE orders AS SELECT false AS paid;
  CREATE TABLE prizes AS SELECT false AS taken;
  CREATE TABLE members (name text ${isFixed ? 'UNIQUE' : ''});
  CREATE TABLE builds (source text)`).then(() => serve(routes));
