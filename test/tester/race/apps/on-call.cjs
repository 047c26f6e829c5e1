// Write skew: both doctors go home. The fix is SERIALIZABLE with retries.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

async function leave({ name }) {
  try {
    return await transact(
      async (sql) => {
        if ((await sql('SELECT name FROM doctors WHERE on_call')).length < 2) return 409;
        await sql('UPDATE doctors SET on_call = false WHERE name = $1', [name]);
        await sql('INSERT INTO absences (name) VALUES ($1)', [name]);
        return 200;
      },
      isFixed ? 'ISOLATION LEVEL SERIALIZABLE' : '',
    );
  } catch (error) {
    if (error.code === '40001') return leave({ name });
    throw error;
  }
}

create(`CREATE TABLE doctors AS SELECT unnest('{ann,bob}'::text[]) AS name, true AS on_call;
  CREATE TABLE absences (number serial, name text)`).then(() =>
  serve({
    'POST /leave': leave,
    'POST /return': ({ name }) =>
      query('UPDATE doctors SET on_call = true WHERE name = $1', [name]).then(() => 200),
  }),
);
