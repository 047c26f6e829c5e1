// Checks that precede a transaction, in which an ORM looks up an ID. The fix puts each condition into its UPDATE.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const REFUSAL = { errors: [{ message: 'returned already' }] };

create(`CREATE TABLE racks AS SELECT 1 AS id, 10 AS oars; CREATE TABLE sheds AS SELECT 1 AS id, 10 AS boats;
  CREATE TABLE loans AS SELECT 1 AS id, 'open' AS state; CREATE TABLE users AS SELECT now() AS seen, 0 AS returns`).then(
  () =>
    serve({
      'POST /return': async () => {
        // Both results change, one only in a time and the other without harm.
        await query('SELECT seen FROM users');
        await query('SELECT returns FROM users');
        const [{ state }] = await query('SELECT state FROM loans WHERE id = 1');
        if (state !== 'open') return [200, REFUSAL];
        return transact(async (sql) => {
          await sql('SELECT id FROM racks WHERE id = 1');
          const changed = await sql(
            `UPDATE loans SET state = 'returned' WHERE id = 1 ${isFixed ? "AND state = 'open'" : ''} RETURNING id`,
          );
          if (changed.length === 0) return [200, REFUSAL];
          await sql('UPDATE racks SET oars = oars + 7 WHERE id = 1');
          await sql('UPDATE users SET seen = now(), returns = 1');
          return 200;
        });
      },
      'POST /take': async () => {
        const [{ boats }] = await query('SELECT boats FROM sheds WHERE id = 1');
        if (boats < 7) return 400;
        return transact(async (sql) => {
          await sql('SELECT id FROM sheds WHERE id = 1');
          const changed = await sql(
            `UPDATE sheds SET boats = boats - 7 WHERE id = 1 ${isFixed ? 'AND boats >= 7' : ''} RETURNING id`,
          );
          return changed.length === 0 ? 400 : 200;
        }, 'ISOLATION LEVEL REPEATABLE READ');
      },
    }),
);
