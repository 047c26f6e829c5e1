// A lock in memory, which a second host does not see. The fix is a lock in Redis.
const { create, query } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const redis = new (require('ioredis'))({ host: 'redis' });

let turn = Promise.resolve();

async function withLock(work) {
  if (!isFixed) {
    turn = turn.then(work);
    return turn;
  }
  while ((await redis.set('lock:seats', Math.random(), 'PX', 10_000, 'NX')) === null)
    await new Promise((resolve) => setTimeout(resolve, 20));
  return work().finally(() => redis.del('lock:seats'));
}

create('CREATE TABLE IF NOT EXISTS bookings (id serial, seat int)').then(() =>
  serve({
    'POST /book': ({ seat }) =>
      withLock(async () => {
        if ((await query('SELECT id FROM bookings WHERE seat = $1', [seat])).length > 0) return 409;
        await query('INSERT INTO bookings (seat) VALUES ($1)', [seat]);
        return 201;
      }),
  }),
);
