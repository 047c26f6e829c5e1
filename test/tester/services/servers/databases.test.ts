import { execFile } from 'node:child_process';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import test from 'ava';
import { APPLICATION_FILE } from '../../../../src/base/os/home.ts';
import { loadTestcase } from '../../../../src/tester/load.ts';
import { readInitFiles } from '../../../../src/tester/services/servers/init-files.ts';
import { findInstalled } from '../../../../src/tester/services/servers/recipe.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { runProject, writeProject } from '../hosting/run-project.ts';
import { testWith } from './installed.ts';

/** Quoting mistakes would show. */
const ACCOUNT = { user: 'the-owner', password: `a b'c"d\\e$f\${host}`, database: 'my-shop' };
/** Placeholders are not replaced in init files. */
const FIRST_WORD = `\${host} é`;
const SQL_FILES = {
  'init/1.sql': 'CREATE TABLE words (word varchar(20));',
  'init/2.sql': `INSERT INTO words VALUES ('${FIRST_WORD}');`,
  'init/README.md': 'not a script',
};

/** Each `open` connects with TLS, and returns how to add a word and to list them. */
const SERVERS = [
  {
    use: 'postgres',
    programs: ['postgres'],
    init: 'init',
    refusal: /password authentication failed/,
    open: `const client = new (require('${repositoryRoot}/node_modules/pg').Client)({ ...account, host: 'db', port, ssl: true });
      await client.connect();
      return {
        add: (word) => client.query('INSERT INTO words VALUES ($1)', [word]),
        list: async () => (await client.query('SELECT word FROM words')).rows,
      };`,
  },
  {
    use: 'mysql',
    programs: ['mariadbd', 'mysqld'],
    init: 'init',
    refusal: /Access denied/,
    open: `const client = await require('${repositoryRoot}/node_modules/mysql2/promise').createConnection({ ...account, host: 'db', port, ssl: {} });
      return {
        add: (word) => client.execute('INSERT INTO words VALUES (?)', [word]),
        list: async () => (await client.query('SELECT word FROM words'))[0],
      };`,
  },
  {
    use: 'mongodb',
    programs: ['mongod'],
    init: undefined,
    refusal: /Authentication failed/,
    open: `const { MongoClient } = require('${repositoryRoot}/node_modules/mongodb');
      const auth = { username: account.user, password: account.password };
      const client = await new MongoClient('mongodb://db:' + port + '/' + account.database, { auth, tls: true, journal: true }).connect();
      const words = client.db().collection('words');
      return { add: (word) => words.insertOne({ word }), list: () => words.find().toArray() };`,
  },
];

for (const { use, programs, init, refusal, open } of SERVERS)
  testWith(
    programs,
    `${use} checks its password, gives TLS, and keeps a write through a power failure`,
    async (t) => {
      const head = `const port = 7000; const open = async (account = ${JSON.stringify(ACCOUNT)}) => { ${open} };`;
      const files = {
        ...SQL_FILES,
        // Real TLS, with the certificate verified.
        'writer.cjs': `${head} open().then(({ add }) => add('kept')).then(() => process.exit(0));`,
        // The simulated \`tls\` module.
        'reader.cjs': `${head} (async () => {
        let db;
        while (!db) db = await open().catch(() => new Promise((resolve) => setTimeout(resolve, 200)));
        console.log((await db.list()).map(({ word }) => word).join());
        await open({ ...${JSON.stringify(ACCOUNT)}, password: 'wrong' }).catch(({ message }) => console.log(message));
        process.exit(0);
      })();`,
      };
      const scenario = {
        services: { db: { use, ...ACCOUNT, port: 7000, init } },
        clients: {
          writer: { command: 'node writer.cjs', setup: true },
          reader: { file: 'reader.cjs', start: 20 },
        },
        faults: [{ at: 0, crash: 'db1', until: 10 }],
      };
      const { met, seen, log } = await runProject(t, JSON.stringify(scenario), files);
      const [words, refused = ''] = log.filter((line) => /^reader1 prints (?!waits)/.test(line));
      t.is(met, 'yes', seen);
      t.true(log.includes('db1 host-crashed'));
      t.is(words, `reader1 prints ${init === undefined ? '' : `${FIRST_WORD},`}kept`);
      t.regex(refused, refusal);
    },
  );

testWith(
  ['postgres'],
  'a second command finds the prepared folder, and its run has the same digest',
  async (t) => {
    const scenario = 'services: { db: { use: postgres, init: seed.sql } }\nclients: user.cjs';
    const user = `const client = new (require('${repositoryRoot}/node_modules/pg').Client)('postgres://postgres:any@db');
    client.connect().then(() => client.query('SELECT *, pg_stat_file($$PG_VERSION$$)::text FROM seed')).then(({ rows }) => { console.log(rows); client.end(); });`;
    const seed = 'CREATE TABLE seed AS SELECT random(), gen_random_uuid(), clock_timestamp()';
    const file = writeProject(t, scenario, { 'user.cjs': user, 'seed.sql': seed });
    const cwd = dirname(file);
    const run = async (PATH = process.env['PATH']) => {
      const env = { PATH, ORRERY_CACHE: join(cwd, 'cache') };
      const { stdout } = await promisify(execFile)(process.execPath, [APPLICATION_FILE, file], { cwd, env });
      const folder = join(cwd, 'cache/databases');
      const archives = readdirSync(folder).map((name) => statSync(join(folder, name)).ino);
      return { digest: /digest +(\w+)/.exec(stdout)?.[1], archives };
    };
    const cold = await run();
    t.is(cold.archives.length, 1);
    t.regex(cold.digest ?? '', /^\w{16}$/);
    t.deepEqual(await run(`/nowhere:${process.env['PATH']}`), cold);
    // The cache must not hide a changed file.
    writeFileSync(join(cwd, 'seed.sql'), 'CREATE TABEL seed ()');
    await t.throwsAsync(run(), {
      message:
        /db: the database could not be prepared.*syntax error at or near "TABEL".*init: seed.sql failed/s,
    });
  },
);

testWith(['postgres'], 'an init file that is missing, or no script, is refused', async (t) => {
  const load = (init: string) => () =>
    loadTestcase(writeProject(t, `services: { db: { use: postgres, init: ${init} } }`, { 'a.js': '' }));
  t.throws(load('a.js'), {
    message: 'db: init: cannot run a.js; allowed: a file that ends in .sql or .sh, or a folder',
  });
  t.throws(load('b.sql'), { message: /b.sql: no such file/ });
});

test('the files of an init folder are read in order of their names, and unpacked', (t) => {
  const folder = dirname(writeProject(t, '', { 'init/b.sql': 'b', 'init/data/c.sql': 'c', 'z.sql': 'z' }));
  writeFileSync(join(folder, 'init/a.sql.gz'), gzipSync('a'));
  t.deepEqual(
    readInitFiles(['z.sql', 'init'], folder).map(
      ({ path, source, base64 }) => `${path} ${source} ${atob(base64)}`,
    ),
    ['init1/z.sql named z', 'init2/a.sql listed a', 'init2/b.sql listed b', 'init2/data/c.sql nested c'],
  );
});

test('a missing server gives the command that installs it', (t) => {
  t.throws(() => findInstalled(['no-such-server'], { conda: 'such-package' }), {
    message:
      'no-such-server is not installed, or not in PATH; install it with: conda install -c conda-forge such-package',
  });
});

testWith(['mongod'], 'a replica set of one has transactions, also after a power failure', async (t) => {
  const user = `const client = new (require('${repositoryRoot}/node_modules/mongodb').MongoClient)('mongodb://me:pw@db:7000/shop?replicaSet=main');
    const words = client.db().collection('words');
    client.withSession((session) => session.withTransaction(() => words.insertOne({}, { session })))
      .then(() => words.countDocuments()).then((count) => { console.log(count); process.exit(0); });`;
  const db = { use: 'mongodb', replicaSet: 'main', port: 7000, database: 'shop', user: 'me', password: 'pw' };
  const scenario = {
    services: { db },
    clients: { first: { file: 'user.cjs', setup: true }, second: { file: 'user.cjs', start: 20 } },
    faults: [{ at: 0, crash: 'db1', until: 10 }],
  };
  const { met, seen, log } = await runProject(t, JSON.stringify(scenario), { 'user.cjs': user });
  t.is(met, 'yes', seen);
  t.true(log.includes('second1 prints 2'));
});

testWith(['mongod'], 'args override the settings that Orrery gives MongoDB', async (t) => {
  const user = `new (require('${repositoryRoot}/node_modules/mongodb').MongoClient)('mongodb://db').db('admin').command({ getCmdLineOpts: 1 })
    .then(({ parsed }) => { console.log(parsed.storage.wiredTiger.engineConfig.cacheSizeGB, parsed.setParameter.diagnosticDataCollectionEnabled); process.exit(0); });`;
  const args = ['--wiredTigerCacheSizeGB', '0.5', '--setParameter', 'diagnosticDataCollectionEnabled=true'];
  const scenario = { services: { db: { use: 'mongodb', args } }, clients: { user: { file: 'user.cjs' } } };
  const { log } = await runProject(t, JSON.stringify(scenario), { 'user.cjs': user });
  t.true(log.includes('user1 prints 0.5 true'));
});

for (const fields of ['use: postgres', 'use: mongodb, hosts: 3'])
  test(`replicaSet is refused with ${fields}`, (t) => {
    const file = writeProject(t, `services: { db: { ${fields}, replicaSet: main } }`, {});
    t.throws(() => loadTestcase(file), { message: /replicaSet is for mongodb on one host/ });
  });

testWith(['postgres'], 'what comes after the command postgres finds it accepting connections', async (t) => {
  const user = `const client = new (require('${repositoryRoot}/node_modules/pg').Client)('postgres://postgres@db');
    client.connect().then(() => client.end()).then(() => console.log('connected'));`;
  const scenario = `services: { db: { prepare: initdb -D pgdata -U postgres -A trust, command: postgres -D pgdata } }
clients: { user: { file: user.cjs, after: db } }`;
  const { log } = await runProject(t, scenario, { 'user.cjs': user });
  t.true(log.includes('user1 prints connected'), log.join('\n'));
});

testWith(
  ['postgres'],
  'PostgreSQL starts although a power failure has left its lock file empty',
  async (t) => {
    const scenario = `services: { db: { use: postgres } }
clients: { user: { command: sleep 1, after: db } }
faults:
  - { at: 0, crash: db1, until: 10 }
  - { aim: { sync: db1 }, at: 10, do: crash, for: 40 }
end: 2000`;
    const { log } = await runProject(t, scenario, {});
    t.regex(log.join('\n'), /loses power.*removed a damaged postmaster.pid.*ready to accept/s);
  },
);
