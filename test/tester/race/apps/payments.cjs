// An Idempotency-Key that is ignored. The fix stores it under a constraint.
const { create, query } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

create('CREATE TABLE payments (id serial, amount int, request text UNIQUE)').then(() =>
  serve({
    'POST /payments': async ({ amount }, headers) => {
      const values = [amount, isFixed ? headers['idempotency-key'] : null];
      await query('INSERT INTO payments (amount, request) VALUES ($1, $2) ON CONFLICT DO NOTHING', values);
      return 201;
    },
  }),
);
