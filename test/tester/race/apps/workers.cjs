// A job that stays claimed, one that pays twice, and one that ships what is cancelled meanwhile.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const claim = (table, hasLease) =>
  query(`UPDATE ${table} SET state = 'taken', taken_at = now(), attempts = attempts + 1
    WHERE state = 'new' ${hasLease ? "OR (state = 'taken' AND taken_at < now() - interval '30 s')" : ''} RETURNING id`);

const jobs = [
  async () => {
    for (const { id } of await claim('exports', isFixed))
      await query("UPDATE exports SET state = 'done' WHERE id = $1", [id]);
  },
  async () => {
    for (const { id } of await claim('refunds', true)) {
      const pay = async (sql) => {
        await sql('UPDATE wallets SET balance = balance + 5');
        await sql("UPDATE refunds SET state = 'done' WHERE id = $1", [id]);
      };
      await (isFixed ? transact(pay) : pay(query));
    }
  },
  async () => {
    for (const { id } of await query("SELECT id FROM parcels WHERE state = 'new'"))
      await query(`UPDATE parcels SET state = 'sent' WHERE id = $1 ${isFixed ? "AND state = 'new'" : ''}`, [
        id,
      ]);
  },
];

const add = (table) => () => query(`INSERT INTO ${table} DEFAULT VALUES`).then(() => 202);
const COLUMNS = "(id serial, state text DEFAULT 'new', taken_at timestamp, attempts int DEFAULT 0)";

create(`CREATE TABLE exports ${COLUMNS}; CREATE TABLE refunds ${COLUMNS}; CREATE TABLE parcels ${COLUMNS};
  CREATE TABLE wallets AS SELECT 0 AS balance`).then(() => {
  for (const [index, job] of jobs.entries()) setTimeout(() => setInterval(job, 2000), index * 200);
  serve({
    'POST /exports': add('exports'),
    'POST /refunds': add('refunds'),
    'POST /parcels': add('parcels'),
    'POST /cancel': () =>
      query("UPDATE parcels SET state = 'cancelled', attempts = -1 WHERE state = 'new'").then(() => 200),
  });
});
