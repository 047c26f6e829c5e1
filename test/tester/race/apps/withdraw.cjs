// A double spend, which only shows when the money runs out. The fix is a row lock.
const { create, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

create('CREATE TABLE wallets AS SELECT 1 AS id, 70 AS balance').then(() =>
  serve({
    'POST /withdraw': ({ amount }) =>
      transact(async (sql) => {
        const [{ balance }] = await sql(
          `SELECT balance FROM wallets WHERE id = 1 ${isFixed ? 'FOR UPDATE' : ''}`,
        );
        if (balance < amount) return 400;
        await sql('UPDATE wallets SET balance = balance - $1 WHERE id = 1', [amount]);
        return 201;
      }),
  }),
);
