// What a kill may leave or repeat, and what it may not.
const { randomUUID } = require('node:crypto');
const { mkdirSync, writeFileSync } = require('node:fs');
const { create, query, transact } = require('./postgres.cjs');
const { isFixed, serve } = require('./serve.cjs');

const redis = new (require('ioredis'))({ host: 'redis' });
const call = (path, body) =>
  new Promise((done) =>
    require('node:http').request(`http://provider${path}`, { method: 'POST' }, done).end(body),
  );

const jobs = [
  // A relay may repeat its message, but must not count it twice.
  () =>
    transact(async (sql) => {
      for (const { id } of await sql('DELETE FROM outbox RETURNING id')) {
        await redis.rpush('topic', id);
        if (!isFixed) await redis.hincrby('totals', 'sent', 1);
      }
    }),
  // The fix reports all ballots in one call. The bug counts them at the same time, and loses one.
  () =>
    transact(async (sql) => {
      const ballots = await sql('DELETE FROM ballots RETURNING id');
      const count = async () =>
        sql('UPDATE tallies SET n = $1', [(await sql('SELECT n FROM tallies'))[0].n + 1]);
      if (!isFixed) await Promise.all(ballots.map(count));
      else if (ballots.length > 0) await call('/batches', `${ballots.length}`);
    }),
];

const routes = {
  'POST /events': () => query('INSERT INTO outbox DEFAULT VALUES').then(() => 201),
  'POST /ballots': () => query('INSERT INTO ballots DEFAULT VALUES').then(() => 201),
  // The file is a session in the fix, and an upload in the bug.
  async 'POST /accounts'(_, __, response) {
    if ((await query('INSERT INTO accounts VALUES (1) ON CONFLICT DO NOTHING RETURNING 1')).length === 0)
      return 409;
    const id = randomUUID();
    writeFileSync(`/tmp/kept/${id}`, 'ann');
    if (isFixed) response.setHeader('set-cookie', `session=${id}`);
    return 201;
  },
};

mkdirSync('/tmp/kept', { recursive: true });
create(`CREATE TABLE outbox (id serial); CREATE TABLE ballots (id serial); CREATE TABLE tallies AS SELECT 0 AS n;
  CREATE TABLE accounts (id int UNIQUE)`).then(() => {
  for (const [index, job] of jobs.entries()) setTimeout(() => setInterval(job, 2000), index * 200);
  serve(routes);
});
