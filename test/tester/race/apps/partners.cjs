// Bugs between two routes: a reader sees half a deletion, locks are taken in two orders, and caches in Redis and in memory stay wrong.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const redis = new (require('ioredis'))({ host: 'redis' });

const together = (work, level) => (isFixed ? transact(work, level) : work(query));

const touch = (tables) =>
  transact(async (sql) => {
    for (const table of isFixed ? tables.sort() : tables) await sql(`UPDATE ${table} SET touched = true`);
    return 200;
  });

let cache = {};

const routes = {
  'GET /theme': async () => {
    const own = cache;
    const rows = own.rows ?? (await query('SELECT * FROM themes'));
    (isFixed ? own : cache).rows = rows;
    return [200, rows[0]];
  },
  'PUT /theme': async () => {
    await query("UPDATE themes SET name = 'dark'");
    cache = {};
    return 200;
  },
  'GET /run': () =>
    together(async (sql) => {
      const [{ bundle }] = await sql('SELECT * FROM runs');
      return [200, bundle && (await sql('SELECT * FROM bundles'))[0].id];
    }, 'ISOLATION LEVEL REPEATABLE READ'),
  'DELETE /bundle': () =>
    together(async (sql) => {
      await sql('DELETE FROM bundles');
      await sql('UPDATE runs SET bundle = NULL');
      return 200;
    }),
  'POST /claim': () => touch(['tasks', 'steps']),
  'POST /attach': () => touch(['steps', 'tasks']),
  'GET /role': () =>
    transact(async (sql) => {
      const [{ role }] = await sql(`SELECT role FROM members ${isFixed ? 'FOR SHARE' : ''}`);
      await redis.set('role', role, 'EX', 86_400);
      return 200;
    }),
  'PUT /role': () =>
    transact(async (sql) => {
      await sql("UPDATE members SET role = 'guest'");
      if (!isFixed) await redis.del('role');
    }).then(() => (isFixed ? redis.del('role').then(() => 200) : 200)),
};

create(`CREATE TABLE bundles AS SELECT 1 AS id; CREATE TABLE runs AS SELECT 1 AS bundle;
  CREATE TABLE tasks AS SELECT false AS touched; CREATE TABLE steps AS SELECT false AS touched;
  CREATE TABLE members AS SELECT 'admin' AS role; CREATE TABLE themes AS SELECT 'light' AS name`).then(() =>
  serve(routes),
);
