// Two hosts bill at the end of each third minute. The fix lets each skip the rows that the other has.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const PERIOD_MS = 180_000;

function schedule() {
  setTimeout(() => transact(bill).then(schedule), PERIOD_MS - (Date.now() % PERIOD_MS));
}

async function bill(sql) {
  for (const { id } of await sql(
    `SELECT id FROM plans WHERE NOT billed ${isFixed ? 'FOR UPDATE SKIP LOCKED' : ''}`,
  )) {
    await sql('INSERT INTO invoices (plan) VALUES ($1)', [id]);
    await sql('UPDATE plans SET billed = true WHERE id = $1', [id]);
  }
}

create('CREATE TABLE plans (id serial, billed bool DEFAULT false); CREATE TABLE invoices (plan int)').then(
  () => {
    schedule();
    serve({ 'POST /plans': () => query('INSERT INTO plans DEFAULT VALUES').then(() => 201) });
  },
);
