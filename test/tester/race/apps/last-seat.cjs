// Sells seats. The fix does what the advice for counters says, and keeps the check of the value that was read.
const { serve, isFixed } = require('./serve.cjs');

const SEATS = Number(process.env.SEATS);
const SELL =
  "if tonumber(redis.call('GET', KEYS[1])) < 1 then return 0 end redis.call('INCRBY', KEYS[1], -1) return 1";

const STORES = {
  async postgres() {
    const { create, query } = require('./postgres.cjs');
    await create(`CREATE TABLE shows (id int PRIMARY KEY, n int); INSERT INTO shows VALUES (1, ${SEATS})`);
    return {
      read: async () => (await query('SELECT n FROM shows WHERE id = 1'))[0].n,
      write: (n) => query('UPDATE shows SET n = $1 WHERE id = 1', [n]),
      sell: async () =>
        (await query('UPDATE shows SET n = n - 1 WHERE id = 1 AND n >= 1 RETURNING n')).length,
    };
  },
  async mongodb() {
    const shows = new (require('mongodb').MongoClient)('mongodb://app:secret@db/app')
      .db()
      .collection('shows');
    await shows.updateOne({ _id: 1 }, { $setOnInsert: { n: SEATS } }, { upsert: true });
    return {
      read: async () => (await shows.findOne({ _id: 1 })).n,
      write: (n) => shows.updateOne({ _id: 1 }, { $set: { n } }),
      sell: async () => (await shows.updateOne({ _id: 1, n: { $gte: 1 } }, { $inc: { n: -1 } })).matchedCount,
    };
  },
  async redis() {
    const redis = new (require('ioredis'))({ host: 'redis', enableReadyCheck: false });
    await redis.setnx('n', SEATS);
    return {
      read: () => redis.get('n'),
      write: (n) => redis.set('n', n),
      sell: () => redis.eval(SELL, 1, 'n'),
    };
  },
};

STORES[process.env.STORE]().then(({ read, write, sell }) =>
  serve({
    'POST /tickets': async () => {
      const seats = await read();
      return seats >= 1 && (await (isFixed ? sell() : write(seats - 1))) ? 201 : 409;
    },
  }),
);
