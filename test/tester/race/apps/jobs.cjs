// A job is enqueued before its order is committed. The fix is an outbox, which a poller empties.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const Redis = require('ioredis');

const [queue, listener] = [new Redis({ host: 'redis' }), new Redis({ host: 'redis' })];

async function work() {
  for (;;) {
    const [, id] = await listener.brpop('mails', 0);
    await query('UPDATE orders SET mailed = true WHERE id = $1', [id]);
  }
}

function poll() {
  query(
    'WITH due AS (DELETE FROM outbox RETURNING id) UPDATE orders SET mailed = true WHERE id IN (TABLE due)',
  );
}

create(
  'CREATE TABLE orders (id serial, item text, mailed bool DEFAULT false); CREATE TABLE outbox (id int)',
).then(() => {
  if (isFixed) setInterval(poll, 4000);
  else work();
  serve({
    'POST /orders': ({ item }) =>
      transact(async (sql) => {
        const [{ id }] = await sql('INSERT INTO orders (item) VALUES ($1) RETURNING id', [item]);
        await (isFixed ? sql('INSERT INTO outbox VALUES ($1)', [id]) : queue.lpush('mails', id));
        return 201;
      }),
  });
});
