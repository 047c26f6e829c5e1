/** The story of one race, a lost update, on each real server and from each kind of service. */
import { existsSync } from 'node:fs';
import type { ExecutionContext } from 'ava';
import { load, sendAtOnce, tell } from '../explain/traffic/tell.ts';
import { testWith } from './installed.ts';

interface Store {
  readonly server: string;
  readonly programs: readonly string[];
  /** Code that connects and stores a balance of 5, code that reads it, and code that writes `balance`. */
  readonly code: readonly [open: string, read: string, write: string];
  readonly statements: readonly [read: string, write: string];
}

const SQL_STATEMENTS = ['SELECT balance FROM wallet → 5', 'UPDATE wallet SET balance = 6'] as const;
const CREATE = 'CREATE TABLE wallet AS SELECT 5 AS balance';

/** Each pool has one connection, so that it sends the statement of one request when that of the other ends. */
const POSTGRES: Store = {
  server: '{ use: postgres }',
  programs: ['postgres'],
  code: [
    `const db = new (${load('pg')}.Pool)({ host: 'db', user: 'postgres', ssl: true, max: 1 }); await db.query('${CREATE}')`,
    "(await db.query('SELECT balance FROM wallet')).rows[0].balance",
    "db.query('UPDATE wallet SET balance = $1', [balance])",
  ],
  statements: SQL_STATEMENTS,
};
const OTHER_STORES: Readonly<Record<string, Store>> = {
  MariaDB: {
    server: '{ use: mysql, user: me, password: pw, database: shop }',
    programs: ['mariadbd', 'mysqld'],
    code: [
      `const db = ${load('mysql2/promise')}.createPool({ uri: 'mysql://me:pw@db/shop', connectionLimit: 1 }); await db.query('${CREATE}')`,
      "(await db.query('SELECT balance FROM wallet'))[0][0].balance",
      "db.execute('UPDATE wallet SET balance = ?', [balance])",
    ],
    statements: SQL_STATEMENTS,
  },
  MongoDB: {
    server: '{ use: mongodb }',
    programs: ['mongod'],
    code: [
      `const db = new (${load('mongodb')}.MongoClient)('mongodb://db', { maxPoolSize: 1 }).db().collection('wallet'); await db.insertOne({ _id: 1, balance: 5 })`,
      '(await db.findOne({ _id: 1 })).balance',
      'db.updateOne({ _id: 1 }, { $set: { balance } })',
    ],
    statements: [
      'wallet.find({_id: 1}) → _id = 1, balance = 5',
      'wallet.update({_id: 1}, {$set: {balance: 6}})',
    ],
  },
  Redis: {
    server: '{ command: redis-server }',
    programs: ['redis-server'],
    code: [
      `const db = await ${load('redis')}.createClient({ url: 'redis://db' }).connect(); await db.set('balance', 5)`,
      "Number(await db.get('balance'))",
      "db.set('balance', balance)",
    ],
    statements: ['GET balance → 5', 'SET balance 6'],
  },
};

const formatScenario = (server: string, app: string): string => `services:
  db: ${server}
  app: { ${app}, after: db, port: 8080 }
clients:
  user: { file: user.mjs }
network: { latency: { min: 2, max: 2 } }`;

async function checkRace(
  t: ExecutionContext,
  { server, code: [open, read, write], statements }: Store,
  app: string,
): Promise<void> {
  const program = `(async () => { ${open};
require('node:http').createServer(async (_, response) => {
  const balance = ${read} + 1;
  await ${write};
  response.end();
}).listen(8080); })();`;
  const { story } = await tell(t, formatScenario(server, app), {
    'app.cjs': program,
    'package.json': '{ "scripts": { "start": "node app.cjs" } }',
    'user.mjs': sendAtOnce('/a', '/b'),
  });
  t.is(story.sentence, 'Both requests read balance = 5 before either wrote it.');
  t.deepEqual(
    story.rows.flatMap(({ column, text, remarks, weight }) =>
      weight === 'strong' && column !== undefined ? [`${story.columns[column]} ${text} ${remarks[0]}`] : [],
    ),
    statements.flatMap((text, index) =>
      ['a', 'b'].map((path) => `POST /${path} (user1) ${text} app.cjs:${3 + index}`),
    ),
  );
  t.deepEqual(story.notes, []);
}

for (const app of ['file: app.cjs', 'command: npm start'])
  testWith(POSTGRES.programs, `a race on PostgreSQL is told with its lines, from ${app}`, (t) =>
    checkRace(t, POSTGRES, app),
  );

if (process.env['SOAK'] !== undefined)
  for (const [name, store] of Object.entries(OTHER_STORES))
    testWith(store.programs, `a race on ${name} is told with its lines`, (t) =>
      checkRace(t, store, 'command: node app.cjs'),
    );

/** The first request waits between its write and its commit, and the second reads meanwhile. */
const PYTHON_WALLET = `import psycopg2, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
connect = lambda: psycopg2.connect('host=db user=postgres')
with connect() as db: db.cursor().execute('${CREATE}')
class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        if self.path == '/b': time.sleep(0.05)
        with connect() as db:
            cursor = db.cursor()
            cursor.execute('SELECT balance FROM wallet')
            cursor.execute('UPDATE wallet SET balance = %s', [cursor.fetchone()[0] + 1])
            time.sleep(0.1)
        self.send_response(200)
        self.end_headers()
ThreadingHTTPServer(('', 8080), Handler).serve_forever()`;

const DRIVER = 'python3-psycopg2';

testWith(
  existsSync(`/usr/share/doc/${DRIVER}`) ? POSTGRES.programs : [DRIVER],
  'a race on PostgreSQL is told from Python, past an uncommitted write',
  async (t) => {
    const { story } = await tell(t, formatScenario(POSTGRES.server, 'command: /usr/bin/python3 app.py'), {
      'app.py': PYTHON_WALLET,
      'user.mjs': sendAtOnce('/a', '/b'),
    });
    t.regex(story.sentence ?? '', / read balance = 5 before either committed its write\.$/);
    t.deepEqual(
      story.rows.flatMap(({ text, weight, column }) =>
        weight === 'strong' && column !== undefined ? [text] : [],
      ),
      [...SQL_STATEMENTS, ...SQL_STATEMENTS],
    );
  },
);
