import { readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { stringify } from 'yaml';
import { runApplication } from '../../../cli/application.ts';
import { type Files, writeProject } from '../../../cli/project.ts';
import { anyProgram, needs, REDIS, succeeds } from '../../../needs.ts';
import { IS_SOAK } from '../../../soak.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { TRACER } from '../../tracer.ts';

const { serial } = needs(TRACER, 'curl');

function openProject(t: ExecutionContext, files: Files) {
  const folder = writeProject(t, files);
  symlinkSync(join(repositoryRoot, 'node_modules'), join(folder, 'node_modules'));
  return {
    folder,
    run: (...words: string[]) => {
      const { stdout, stderr } = runApplication(words, folder);
      return stdout + stderr;
    },
    read: (file: string) => readFileSync(join(folder, file), 'utf8'),
  };
}

function openFixture(t: ExecutionContext, command: string, use?: string) {
  const [, file = ''] = command.split(' ');
  const db = use && { use, database: 'club', password: 'honey' };
  return openProject(t, {
    [file]: readFileSync(join(repositoryRoot, 'test/tester/race/flow/frameworks', file), 'utf8'),
    'orrery.yaml': stringify({ services: { db, app: { command, port: 80, after: use && 'db' } } }),
  });
}

const SCENARIO = { 'orrery.yaml': 'services:\n  app: { command: node server.js, port: 80 }\n' };
const express = (routes: string) => `const express = require('express'), fs = require('fs');
express().use(express.text({ type: '*/*' }))${routes}.listen(process.env.PORT);`;

for (const framework of ['express', 'fastify', 'koa', 'hono', ...(IS_SOAK ? ['express4'] : [])])
  serial(`the routes and bodies of ${framework} are found without a description`, (t) => {
    t.regex(openFixture(t, `node shop.mjs ${framework}`).run('flow'), /reaches 2 of 2/);
  });

for (const framework of ['flask', 'django'])
  needs(TRACER, succeeds('/usr/bin/python3 -c "import flask, rest_framework"')).serial(
    `the routes and bodies of ${framework} are found without a description`,
    (t) => {
      t.regex(openFixture(t, `/usr/bin/python3 shop.py ${framework}`).run('flow'), /reaches 2 of 2/);
    },
  );

serial('the route handlers of Next.js are read from its build', (t) => {
  const { run, read } = openProject(t, {
    ...SCENARIO,
    'server.js': "require('http').createServer((_, response) => response.end()).listen(80)",
    '.next/server/app-paths-manifest.json': { '/(shop)/items/[id]/route': 'route.js', '/page': 'page.js' },
    '.next/server/route.js': "exports.routeModule = { userland: { PUT() {}, dynamic: 'auto' } }",
  });
  t.regex(run('flow'), /reaches 1 of 1/);
  t.regex(read('flow.mjs'), /'PUT', '\/items\/1'/);
});

serial('an unknown framework gets a message that says what to supply', (t) => {
  const server = "require('http').createServer((_, response) => response.end()).listen(80)";
  t.regex(
    openProject(t, { ...SCENARIO, 'server.js': server }).run('flow'),
    /no routes of Express.*--openapi/,
  );
});

serial('validators, forms, uploads, headers, queries and copies are learned', (t) => {
  const { run, read } = openFixture(t, 'node inputs.cjs');
  t.regex(run('flow'), /reaches 11 of 11/);
  t.regex(read('flow.mjs'), /'\/optional', \{ bio: /);
});

needs(TRACER, succeeds('/usr/bin/python3 -c "import flask"')).serial(
  'the fields of a copied dict are learned',
  (t) => {
    const routes = ['dict(request.json)', 'request.json.copy()', '{**request.json}'].map(
      (copy, index) =>
        `@app.post("/ponds${index}")\ndef add${index}():\n  pond = ${copy}\n  return "", 200 if pond.get("depth") else 400\n`,
    );
    const { run } = openProject(t, {
      'orrery.yaml': 'services:\n  app: { command: /usr/bin/python3 app.py, port: 80 }\n',
      'app.py': `from flask import Flask, request\napp = Flask("app")\n${routes.join('')}app.run(port=80)`,
    });
    t.regex(run('flow'), /reaches 3 of 3/);
  },
);

serial('an upload that the description omits is sent', (t) => {
  const { run } = openProject(t, {
    ...SCENARIO,
    'openapi.yaml': 'openapi: 3.1.0\npaths: { /scans: { post: {} } }',
    'server.js': `require('express')().post('/scans', require('multer')().single('sheet'),
      ({ file }, response) => response.sendStatus(file ? 201 : 400)).listen(80)`,
  });
  t.regex(run('flow'), /reaches 1 of 1/);
});

needs(TRACER, REDIS, 'curl').serial(
  'a key names the declared route, also when saved, and the key with the slug still accepts',
  (t) => {
    const { folder, run } = openProject(t, {
      'orrery.yaml': stringify({
        services: { redis: { use: 'redis' }, app: { file: 'server.cjs', port: 80, after: 'redis' } },
        clients: { user: { command: 'curl -fsX POST app/ponds/lily/visits' } },
      }),
      'openapi.yaml': 'openapi: 3.1.0\npaths: { "/ponds/{slug}/visits": { post: {} } }',
      // Each of the five commands would bundle and load a package for Redis anew.
      'server.cjs': `async function call(...words) {
        const socket = require('net').connect(6379, 'redis');
        socket.write(['*' + words.length, ...words.flatMap((word) => ['$' + word.length, word]), ''].join('\\r\\n'));
        return String(await require('events').once(socket, 'data').finally(() => socket.end())).split('\\r\\n')[1];
      }
      require('http').createServer(async (_, response) => response.end(await call('SET', 'n', String(+(await call('GET', 'n')) + 1)))).listen(80)`,
    });
    const race = () => run('race', '--quick', '--workers', '1');
    const output = race();
    const [line = '', key = ''] = /key +(race .*)/.exec(output) ?? [];
    t.regex(key, /^race POST \/ponds\/\?\/visits /);
    t.true(run(/out\S*\.yaml/.exec(output)?.[0] ?? '').includes(line));
    for (const slug of ['?', 'lily', 'rose']) {
      writeFileSync(join(folder, 'orrery-accepted.txt'), key.replace('?', slug));
      t.is(/ passed: /.test(race()), slug !== 'rose', slug);
    }
  },
);

for (const [use, need] of [
  ['postgres', anyProgram('postgres')],
  ['mongodb', anyProgram('mongod')],
  ...(IS_SOAK ? ([['mysql', anyProgram('mariadbd', 'mysqld')]] as const) : []),
] as const)
  needs(TRACER, need).serial(
    `with ${use}, a flow gets a role, and no request that is futile or wipes the accounts`,
    (t) => {
      const { run, read } = openFixture(t, `node keepers.cjs ${use}`, use);
      const output = run('flow');
      t.regex(output, /reaches 3 of 5.*set-up .*ADMIN/s);
      t.regex(output, /POST \/demo: left out/);
      t.regex(output, /removal: 200 but its writes change nothing/);
      if (use === 'postgres') t.regex(read('flow.mjs'), /kind: 'bee'/);
    },
  );

const withSqlite = needs(TRACER, anyProgram('sqlite3'), succeeds('/usr/bin/python3 -c "import flask"'));

for (const mode of IS_SOAK ? ['delete', 'wal'] : ['wal'])
  withSqlite.serial(`with SQLite in the mode ${mode}, a flow gets a role, and no futile request`, (t) => {
    const { folder, run, read } = openFixture(t, `/usr/bin/python3 keepers.py ${mode}`);
    const output = run('flow');
    t.regex(output, /reaches 3 of 4.*set-up .*ADMIN/s);
    t.regex(output, /removal: 200 but its writes change nothing/);
    t.regex(run('race', '--quick', '--workers', '1'), / passed: .*reaches 3 of 4/m);
    const files = ['orrery.yaml', 'flow.mjs'];
    const texts = files.map(read);
    rmSync(join(folder, 'flow.mjs'));
    run('flow');
    t.deepEqual(files.map(read), texts);
  });

withSqlite.serial('a role is left out if the table of SQLite does not exist at the start', (t) => {
  const { run, read } = openFixture(t, '/usr/bin/python3 keepers.py late');
  t.regex(run('flow'), /reaches 2 of 4.*POST \/hives: the trigger that gives a role cannot be created/s);
  t.notRegex(read('orrery.yaml'), /ready/);
});

serial('requests have the styles, media types, cookies and servers of their description', (t) => {
  const schema = { required: ['city'], properties: { city: { example: 'Oslo' } } };
  const parameter = (fields: object) => ({ parameters: [{ name: 'at', required: true, schema, ...fields }] });
  const body = (type: string, encoding = {}) => ({
    requestBody: { content: { [type]: { schema: { properties: { at: schema } }, encoding } } },
  });
  const cases = [
    ['?at[city]=Oslo', parameter({ in: 'query', style: 'deepObject' })],
    ['?city=Oslo', parameter({ in: 'query' })],
    ['?at=city|Oslo', parameter({ in: 'query', style: 'pipeDelimited' })],
    ['cookie,at=Oslo', parameter({ in: 'cookie', schema: { example: 'Oslo' } })],
    ['at[city]=Oslo', body('application/x-www-form-urlencoded', { at: { style: 'deepObject' } })],
    ['at={"city":"Oslo"}', body('application/x-www-form-urlencoded')],
    ['\n{"city":"Oslo"}', body('multipart/form-data')],
    ['merge-patch+json', body('application/merge-patch+json')],
    ['/inner/', { servers: [{ url: '/inner' }] }],
    ['<at>', body('application/xml')],
  ] as const;
  const output = openProject(t, {
    ...SCENARIO,
    'openapi.json': {
      openapi: '3.1.0',
      paths: Object.fromEntries(cases.map(([, post], index) => [`/${index}`, { post }])),
    },
    'server.js': express(`.use(({ url, rawHeaders, body }, response) => response.sendStatus(
      unescape(url + rawHeaders + body).includes(${JSON.stringify(cases.map(([wanted]) => wanted))}[/\\d/.exec(url)]) ? 200 : 418))`),
  }).run('flow', '--openapi', 'openapi.json');
  t.regex(output, /warning: POST \/9 gets no body.*reaches 9 of 10/s);
});

serial('init runs the seed script, and takes the tests if they reach more', (t) => {
  const { run, read } = openProject(t, {
    'package.json': {
      scripts: { seed: 'touch seeded', test: 'curl -fd sesame app:3000/doors app:3000/rooms' },
      devDependencies: { supertest: '*' },
    },
    'server.js':
      express(`.post('/rooms', (_, response) => response.sendStatus(fs.existsSync('seeded') ? 200 : 404))
      .post('/doors', ({ body }, response) => response.sendStatus(body === 'sesame' ? 200 : 418))`),
  });
  t.regex(run('init'), /reaches 1 of 2.*The tests reach 2/s);
  t.regex(read('orrery.yaml'), /^ {2}tests:\n +command: npm run test/m);
});

serial('a second flow keeps the undescribed routes, and --openapi becomes the description of race', (t) => {
  const { folder, run, read } = openProject(t, {
    'package.json': { scripts: { start: 'node server.js' } },
    'server.js': express(
      ['/rooms', '/doors'].map((path) => `.post('${path}', (_, response) => response.end())`).join(''),
    ),
    'openapi.yaml': 'openapi: 3.1.0\npaths: { /rooms: { post: {} } }',
    'doors.yaml': 'openapi: 3.1.0\npaths: { /doors: { post: {} } }',
  });
  t.regex(run('init'), /reaches 2 of 2/);
  t.regex(read('orrery.yaml'), /^race:\n {2}openapi: openapi\.yaml\n$/m);
  t.regex(run('flow'), /reaches 2 of 2/);
  rmSync(join(folder, 'flow.mjs'));
  t.regex(run('flow', '--openapi', 'doors.yaml'), /reaches 1 of 1/);
  t.regex(read('orrery.yaml'), /^race:\n {2}openapi: "doors\.yaml"\n$/m);
});

serial('race shows the error of which the application dies', (t) => {
  const { run } = openProject(t, {
    'orrery.yaml': `${SCENARIO['orrery.yaml']}clients: { user: { command: curl -f app } }`,
    'server.js': "require('http').createServer(() => { throw new Error('no ink'); }).listen(80)",
  });
  t.regex(run('race', '--workers', '1'), /app1 dies without any race: Error: no ink/);
});
