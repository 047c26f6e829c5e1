// Responses that promise more than is stored, and files that are changed in the wrong order.
const { randomUUID } = require('node:crypto');
const { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } = require('node:fs');
const { gzip } = require('node:zlib');
const { create, query, transact } = require('./postgres.cjs');
const { isFixed, serve } = require('./serve.cjs');

const LOCK = isFixed ? 'FOR UPDATE' : '';
const seen = new Set();
const finishReports = () => query("UPDATE reports SET state = 'done' WHERE state = 'new'");

function replace(path, text) {
  writeFileSync(`${path}.new`, text);
  renameSync(`${path}.new`, path);
}

const routes = {
  async 'POST /reports'() {
    await query("INSERT INTO reports VALUES ('new')");
    setTimeout(finishReports, 2000);
    return 202;
  },
  'POST /token': () =>
    transact(async (sql) => {
      const [old] = await sql(`SELECT token FROM tokens ${LOCK}`);
      const token = old.token ?? randomUUID();
      await sql('UPDATE tokens SET token = $1', [token]);
      return [200, { token }];
    }),
  'PUT /page': ({ text, version }) =>
    transact(async (sql) => {
      if ((await sql(`SELECT version FROM pages ${LOCK}`))[0].version !== version) return 409;
      await sql('UPDATE pages SET text = $1, version = $2', [text, version + 1]);
      return 200;
    }),
  async 'POST /credits'({ id }) {
    if (seen.has(id)) return 200;
    if (!isFixed) seen.add(id);
    await query('INSERT INTO credits VALUES ($1) ON CONFLICT DO NOTHING', [id]);
    return 200;
  },
  // These two are correct: a job that a start gives up, and a revision with a measured duration.
  async 'POST /imports'() {
    await query("INSERT INTO imports VALUES ('new')");
    setTimeout(() => query("UPDATE imports SET state = 'done' WHERE state = 'new'"), 100);
    return 202;
  },
  async 'POST /archive'() {
    const start = Date.now();
    await new Promise((resolve) => gzip('text', resolve));
    const ms = Date.now() - start;
    const [old] = await query("SELECT revision FROM archive WHERE revision <> 'first'");
    if (old) return [200, old];
    const revision = randomUUID();
    await query('UPDATE archive SET revision = $1, ms = $2', [revision, ms]);
    return [200, { revision }];
  },
  'POST /sites'() {
    if (existsSync(isFixed ? 'sites/ann/site.json' : 'sites/ann')) return 409;
    mkdirSync('sites/ann', { recursive: true });
    replace('sites/ann/site.json', '{"owner":"ann"}');
    return 201;
  },
  'PUT /avatar'({ name }) {
    const old = existsSync('avatar.path') && readFileSync('avatar.path', 'utf8');
    const path = `avatars/${randomUUID()}.txt`;
    if (old && !isFixed) rmSync(old);
    writeFileSync(path, name);
    replace('avatar.path', path);
    if (old && isFixed) rmSync(old);
    return 200;
  },
};

for (const folder of ['sites', 'avatars']) mkdirSync(folder, { recursive: true });
create(`CREATE TABLE reports (state text); CREATE TABLE tokens AS SELECT NULL::text AS token;
  CREATE TABLE imports (state text); CREATE TABLE archive AS SELECT 'first' AS revision, -1 AS ms;
  CREATE TABLE pages AS SELECT '' AS text, 1 AS version; CREATE TABLE credits (id int ${isFixed ? 'UNIQUE' : ''})`)
  .then(() => isFixed && finishReports())
  .then(() => query("UPDATE imports SET state = 'failed' WHERE state = 'new'"))
  .then(() => serve(routes));
