import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { runApplication } from '../../cli/application.ts';
import { type Files, writeProject } from '../../cli/project.ts';
import { needs, succeeds } from '../../needs.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { TRACER } from '../tracer.ts';

const { test } = needs(TRACER, 'curl');

/** An application that listens once some statements have succeeded. No file names its drivers. */
function application(statements: string): Files {
  return {
    Dockerfile: 'FROM node\nWORKDIR /shop\nCOPY . .\nCMD node a.mjs',
    'a.mjs': `import { createRequire } from 'module';
      const require = createRequire(${JSON.stringify(join(repositoryRoot, 'package.json'))});
      ${statements};
      require('http').createServer((_, response) => response.end()).listen(process.env.PORT);`,
    // A host sees what its variables name, even below /tmp.
    '.env': `PACKAGES=${repositoryRoot}\nTIMEOUT=30000`,
  };
}

/** Checks that the project starts, after exactly these corrections. */
function checkInit(t: ExecutionContext, files: Files, changes: readonly string[]): void {
  const folder = writeProject(t, files);
  const { status, stdout, stderr } = runApplication(['init'], folder);
  t.is(status, 0, stdout + stderr);
  t.deepEqual(stdout.match(/(?<=^ {2})\w.*(?=, since)/gm) ?? [], [...changes], stdout);
  t.notRegex(readFileSync(join(folder, 'orrery.yaml'), 'utf8'), /hunter2/);
}

needs(TRACER, 'curl', 'postgres').test(
  'init finds a server, its account and its tables from failed starts',
  (t) => {
    const files = application(
      `await new (require('pg').Pool)({ user: 'ann', password: 'hunter2', database: 'shop' }).query('SELECT * FROM notes')`,
    );
    checkInit(t, { ...files, 'sql/a.sql': 'CREATE TABLE other ()', 'sql/b.sql': 'CREATE TABLE notes ()' }, [
      'db: added postgres',
      'db: the database shop',
      'db: the user ann with any password',
      'db: init files',
    ]);
  },
);

needs(TRACER, 'curl', 'postgres').test('init runs a set-up script if a table is missing', (t) => {
  const files = application(`const db = new (require('pg').Pool)({ user: 'postgres' });
    if (process.argv[2]) await db.query('CREATE TABLE notes ()').then(() => process.exit());
    await db.query('SELECT * FROM notes')`);
  checkInit(
    t,
    {
      ...files,
      'package.json': { scripts: { 'db:setup': 'node a.mjs create' } },
      'compose.yaml': 'services: { db: { image: postgres } }',
    },
    ['app: npm run db:setup runs first'],
  );
});

needs(TRACER, 'curl', 'mariadbd').test('init reads the account from a login that MariaDB refuses', (t) => {
  const files = application(
    `await require('mysql2/promise').createConnection('mysql://ann:hunter2@db/shop')`,
  );
  checkInit(t, { ...files, 'compose.yaml': 'services: { db: { image: mysql } }' }, [
    'db: the database shop',
    'db: the user ann with any password',
  ]);
});

needs(TRACER, 'curl', 'mongod').test('init makes MongoDB a replica set if a transaction fails', (t) => {
  const files = application(`const client = await require('mongodb').MongoClient.connect('mongodb://db/shop');
    await client.startSession().withTransaction((session) => client.db().collection('a').insertOne({}, { session }))`);
  checkInit(t, { ...files, 'compose.yaml': 'services: { db: { image: mongo } }' }, ['db: a replica set']);
});

needs(TRACER, 'curl', 'redis-server').test("init corrects a server's name, port and password", (t) => {
  const files = application(`const socket = require('net').connect(7000, 'store');
    socket.write('*2\\r\\n$3\\r\\nGET\\r\\n$1\\r\\na\\r\\n');
    require('assert').match(String(await require('events').once(socket, 'data')), /-1/)`);
  checkInit(
    t,
    { ...files, 'compose.yaml': 'services: { cache: { image: redis, command: --requirepass a } }' },
    ['cache: the alias store', 'cache: port 7000', 'cache: no password'],
  );
});

test('init adds a mail server, a missing secret and the compose file for development', (t) => {
  const files = application(`require('assert')(process.argv[2]);
    await require('events').once(require('net').connect(1025), 'data');
    require('assert')(process.env.JWT_SECRET)`);
  checkInit(
    t,
    {
      ...files,
      'compose.yaml': 'services: { app: { build: . } }',
      'compose.dev.yaml': 'services: { app: { command: node a.mjs dev } }',
    },
    [
      'app: made-up values for JWT_SECRET',
      'a new draft with compose.dev.yaml',
      'mail: added smtp',
      'app: made-up values for JWT_SECRET',
    ],
  );
});

test('init takes the port from a service that turns out to be a worker', (t) => {
  checkInit(
    t,
    {
      ...application(''),
      Workerfile: 'FROM node\nCOPY . .\nEXPOSE 80\nCMD sleep 999',
      'compose.yaml':
        'services: { app: { build: ., ports: [80] }, worker: { build: { dockerfile: Workerfile } } }',
    },
    ['worker: no port'],
  );
});

test('an application finds its code, volumes, secrets, configs and variables as in its container', (t) => {
  const files = application(`const fs = require('fs');
    for (const folder of ['/shop-data', '/shop/uploads']) fs.writeFileSync(folder + '/a', '');
    const paths = ['/shop/key.txt', '/run/secrets/key', '/settings', '/etc/shop/key'];
    require('assert').equal(paths.map((path) => fs.readFileSync(path)) + process.env.WAIT, 'hunter2,hunter2,30000,hunter230000')`);
  const compose = `services:
  app:
    build: .
    environment: { WAIT: $TIMEOUT }
    volumes: ['data:/shop-data', 'uploads:/shop/uploads', './key.txt:/etc/shop/key']
    secrets: [key]
    configs: [settings]
secrets: { key: { file: key.txt } }
configs: { settings: { content: $TIMEOUT } }`;
  checkInit(t, { ...files, 'key.txt': 'hunter2', 'compose.yaml': compose }, []);
});

needs(TRACER, 'curl', 'nginx', succeeds('ls /usr/sbin/php-fpm*', 'php-fpm')).test(
  'init keeps the nginx in front of PHP-FPM',
  (t) => {
    const folder = writeProject(t, {
      'compose.yaml': `services:
  web: { image: nginx, ports: [80], volumes: ['./code:/shop', './site.conf:/etc/nginx/conf.d/default.conf'] }
  php: { image: 'php:8-fpm', volumes: ['./code:/shop'], environment: [STATUS=202] }`,
      'site.conf':
        'server { listen 80; root /shop; location / { include fastcgi_params; fastcgi_pass php:9000; fastcgi_param SCRIPT_FILENAME $document_root/index.php; } }',
      'code/index.php': '<?php http_response_code(getenv("STATUS"));',
    });
    const { stdout, stderr } = runApplication(['init'], folder);
    t.regex(stdout + stderr, /GET http:\/\/web:80\/: 202\n\n.*flow has written nothing.*\nIt starts/);
  },
);

test("the error of a start has the application's lines, and none of Node's frames", (t) => {
  const files = application(`throw new Error(['Missing:', ...'ABCDEFGHIJKLMNO'].join('\\n'))`);
  const { stderr } = runApplication(['init'], writeProject(t, files));
  t.regex(stderr, /Error: Missing:\n([A-O]\n){15}.*a\.mjs:3/);
  t.notRegex(stderr, /node:internal/);
});

test('init gives an application the .env and the host name on which it insists', (t) => {
  const script = `require('http').createServer(({ headers }, response) =>
    response.writeHead(headers.host.startsWith(process.env.ALLOWED) ? 200 : 400).end()).listen(process.env.PORT)`;
  checkInit(
    t,
    { Procfile: 'web: node --env-file=.env a.js', 'a.js': script, '.env.example': 'ALLOWED=127' },
    ['app: an empty .env', 'client: requests go to 127.0.0.1'],
  );
});
