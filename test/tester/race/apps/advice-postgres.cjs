// One bug for each piece of advice. The fix does what the advice says.
const { create, query, transact } = require('./postgres.cjs');
const { serve, isFixed } = require('./serve.cjs');

const lock = isFixed ? 'FOR UPDATE' : '';

function move(from, to) {
  return transact(async (sql) => {
    const changes = [
      [from, -1],
      [to, 1],
    ];
    for (const change of isFixed ? changes.sort() : changes)
      await sql('UPDATE piles SET size = size + $2 WHERE id = $1', change);
    return 200;
  });
}

function book() {
  return transact(
    async (sql) => {
      if ((await sql('SELECT 1 FROM stays WHERE first < 5 AND last > 2')).length > 0) return 409;
      await sql('INSERT INTO stays (first, last) VALUES (2, 5)');
      return 201;
    },
    isFixed ? 'ISOLATION LEVEL SERIALIZABLE' : '',
  ).catch(book);
}

const routes = {
  'POST /names': async () => {
    if ((await query("SELECT 1 FROM names WHERE name = 'ann'")).length > 0) return 409;
    return query("INSERT INTO names (name) VALUES ('ann')").then(
      () => 201,
      () => 409,
    );
  },
  'POST /albums': async () => {
    if ((await query("SELECT 1 FROM albums WHERE name = 'sea'")).length === 0)
      await query(`INSERT INTO albums (name) VALUES ('sea') ${isFixed ? 'ON CONFLICT DO NOTHING' : ''}`);
    return 200;
  },
  'POST /views': async () => {
    const [{ total }] = await query('SELECT total FROM views WHERE id = 1');
    await query(`UPDATE views SET total = ${isFixed ? 'total + 1' : total + 1} WHERE id = 1`);
    return 200;
  },
  'POST /code': async () => {
    const [code] = await query(isFixed ? 'DELETE FROM codes RETURNING owner' : 'SELECT owner FROM codes');
    if (code && !isFixed) await query('DELETE FROM codes');
    return code ? [200, code] : 410;
  },
  'POST /take': () =>
    transact(async (sql) => {
      const [{ stock }] = await sql(`SELECT stock FROM shelves WHERE id = 1 ${lock}`);
      if (stock === 0) return 409;
      await sql('UPDATE shelves SET stock = stock - 1 WHERE id = 1');
      return 200;
    }),
  'PUT /bio': async () => {
    const [{ city }] = await query('SELECT * FROM people WHERE id = 1');
    await query(`UPDATE people SET bio = 'new' ${isFixed ? '' : `, city = '${city}'`} WHERE id = 1`);
    return 200;
  },
  'PUT /city': () => query("UPDATE people SET city = 'Oslo' WHERE id = 1").then(() => 200),
  'PUT /draft': async () => {
    if ((await query('SELECT * FROM drafts WHERE id = 1')).length === 0) return 404;
    const rows = await query(
      isFixed
        ? "UPDATE drafts SET text = 'new' WHERE id = 1 RETURNING id"
        : "INSERT INTO drafts (id, text) VALUES (1, 'new') ON CONFLICT (id) DO UPDATE SET text = 'new' RETURNING id",
    );
    return rows.length > 0 ? 200 : 404;
  },
  'DELETE /draft': () => query('DELETE FROM drafts WHERE id = 1').then(() => 200),
  'POST /stays': book,
  'POST /left': () => move(1, 2),
  'POST /right': () => move(2, 1),
  'POST /pay': () =>
    transact(async (sql) => {
      const [{ paid }] = await sql(`SELECT paid FROM bills WHERE id = 1 ${lock}`);
      if (!paid) await fetch('http://provider/charges', { method: 'POST' });
      await sql('UPDATE bills SET paid = true WHERE id = 1');
      return 200;
    }),
};

create(`CREATE TABLE codes AS SELECT 'ann' AS owner;
  CREATE TABLE names (name text ${isFixed ? 'UNIQUE' : ''}); CREATE TABLE albums (name text UNIQUE);
  CREATE TABLE views AS SELECT 1 AS id, 0 AS total; CREATE TABLE shelves AS SELECT 1 AS id, 1 AS stock;
  CREATE TABLE people AS SELECT 1 AS id, 'old' AS bio, 'Rome' AS city; CREATE TABLE stays (first int, last int);
  CREATE TABLE drafts (id int PRIMARY KEY, text text); INSERT INTO drafts VALUES (1, 'old');
  CREATE TABLE piles AS SELECT generate_series(1, 2) AS id, 50 AS size; CREATE TABLE bills AS SELECT 1 AS id, false AS paid`).then(
  () => serve(routes),
);
