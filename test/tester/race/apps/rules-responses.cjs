// Each route needs a rule when it is fixed. Its bug looks much the same, and that rule must not excuse it.
const { randomUUID } = require('node:crypto');
const { create, query, transact } = require('./postgres.cjs');
const { isFixed, serve } = require('./serve.cjs');

const first = async (...args) => (await query(...args))[0];

const routes = {
  // The bug trades one session for two tokens.
  async 'POST /logout'(_, { authorization }) {
    if (!(await first('SELECT FROM sessions WHERE token = $1', [authorization]))) return 401;
    await query('DELETE FROM sessions');
    return isFixed ? 204 : [200, { token: randomUUID() }];
  },
  // The bug hands out the voucher twice.
  async 'DELETE /voucher'() {
    const voucher = await first('SELECT code FROM vouchers');
    if (!voucher) return 404;
    await query('DELETE FROM vouchers');
    return isFixed ? 204 : [200, voucher];
  },
  // The bug lends a camera twice.
  async 'PUT /camera'({ shelf }) {
    const column = isFixed ? 'shelf' : 'borrower';
    if (await first(`SELECT FROM cameras WHERE ${column} = $1`, [shelf])) return 409;
    await query(`UPDATE cameras SET ${column} = $1`, [shelf]);
    return 200;
  },
  // A signed link is valid without its row, and a secret one is not.
  async 'PUT /link'() {
    const link =
      (await first('SELECT link FROM videos')).link ??
      `https://cdn.example/play?${isFixed ? `expires=${Date.now() + 3_600_000}&signature` : 'secret'}=${randomUUID()}`;
    await query('UPDATE videos SET link = $1', [link]);
    return [200, { link }];
  },
  // The bug loses the first token of a device, which is only in a cookie.
  async 'POST /device'(_, __, response) {
    const old = await first("SELECT token FROM devices WHERE token <> 'expired'");
    const token = old?.token ?? randomUUID();
    await query('UPDATE devices SET token = $1', [token]);
    response.setHeader('set-cookie', `device=${token}`);
    return 200;
  },
  // The fix is refused for a conflict of serialization, and the bug for a duplicate key.
  'POST /stories': () =>
    transact(
      async (sql) => {
        if ((await sql('SELECT FROM topics')).length === 0) await sql("INSERT INTO topics VALUES ('news')");
        await sql('INSERT INTO stories VALUES (1)');
        return 201;
      },
      isFixed ? 'ISOLATION LEVEL SERIALIZABLE' : '',
    ).catch(() => 400),
  async 'POST /handles'() {
    if (await first('SELECT FROM handles')) return isFixed ? 409 : 200;
    await query("INSERT INTO handles VALUES ('ann')");
    return 201;
  },
  // The bug gives two customers one number. The fix only shows a total that is too new.
  async 'POST /number'() {
    const before = await first('SELECT next FROM counters');
    await query('UPDATE counters SET next = next + 1');
    return [200, isFixed ? await first('SELECT next AS total FROM counters') : before];
  },
  // The fix gives up on a slow reply, and the bug fails on a quick one.
  async 'POST /quotes'() {
    const late = new Promise((resolve) => isFixed && setTimeout(resolve, 40));
    const old = await Promise.race([first('SELECT n FROM quotes'), late]);
    if (!old) return 504;
    return (await first('UPDATE quotes SET n = n + 1 WHERE $1 OR n = $2 RETURNING n', [isFixed, old.n]))
      ? 200
      : 500;
  },
  // Only the bug has a version, which it counts up and never checks.
  'GET /article': async () => [200, await first(`SELECT title ${isFixed ? '' : ', version'} FROM articles`)],
  'PUT /article': ({ title }) =>
    query('UPDATE articles SET title = $1, version = version + 1', [title]).then(() => 200),
};

create(`CREATE TABLE sessions AS SELECT 'secret' AS token; CREATE TABLE vouchers AS SELECT 'HONEY' AS code;
  CREATE TABLE cameras AS SELECT 1 AS shelf, NULL::int AS borrower; CREATE TABLE videos AS SELECT NULL::text AS link;
  CREATE TABLE devices AS SELECT ${isFixed ? "'expired'" : 'NULL'}::text AS token;
  CREATE TABLE topics (name text PRIMARY KEY); CREATE TABLE stories (n int); CREATE TABLE handles (name text PRIMARY KEY);
  CREATE TABLE counters AS SELECT 41 AS next; CREATE TABLE quotes AS SELECT 0 AS n;
  CREATE TABLE articles AS SELECT 'Tea' AS title, 1 AS version`).then(() => serve(routes));
