// A cache that is filled with an old value. The fix holds a row lock while it fills the cache.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const redis = new (require('ioredis'))({ host: 'redis' });

create('CREATE TABLE products AS SELECT 1 AS id, 5 AS price').then(() =>
  serve({
    'GET /price': async () => {
      if ((await redis.get('price:1')) !== null) return 200;
      return transact(async (sql) => {
        const [{ price }] = await sql(
          `SELECT price FROM products WHERE id = 1 ${isFixed ? 'FOR SHARE' : ''}`,
        );
        await redis.set('price:1', price);
        return 200;
      });
    },
    'PUT /price': async ({ price }) => {
      await query('UPDATE products SET price = $1 WHERE id = 1', [price]);
      await redis.del('price:1');
      return 200;
    },
  }),
);
