// Every route appends to the ledger, also when it refuses, so the ledger looks like a log.
const { appendFileSync } = require('node:fs');
const { create, query, transact } = require('./postgres.cjs');
const { isFixed, serve } = require('./serve.cjs');

const book = (sql) => sql('INSERT INTO ledger VALUES (50)');

const routes = {
  // The bug books a refund twice. The fix only writes a line twice.
  'POST /refund': () =>
    transact(async (sql) => {
      if ((await sql('SELECT FROM refunds WHERE done')).length > 0) return 200;
      appendFileSync('refunds.log', 'refunding\n');
      if ((await sql('UPDATE refunds SET done = true WHERE NOT done RETURNING 1')).length > 0 || !isFixed)
        await book(sql);
      return 200;
    }),
  // A kill may lose the entry.
  async 'POST /capture'() {
    const rows = await query('UPDATE captures SET done = true WHERE NOT done RETURNING 1');
    await book(query);
    return rows.length > 0 ? 200 : 409;
  },
  // A repeat has an entry of its own.
  'POST /deposit': () =>
    transact(async (sql) => {
      await sql('INSERT INTO deposits VALUES (1) ON CONFLICT DO NOTHING');
      await book(sql);
      return 200;
    }),
};

create(`CREATE TABLE ledger (amount int); CREATE TABLE refunds AS SELECT false AS done; CREATE TABLE captures AS SELECT false AS done;
  CREATE TABLE deposits (id int ${isFixed ? 'UNIQUE' : ''})`).then(() => serve(routes));
