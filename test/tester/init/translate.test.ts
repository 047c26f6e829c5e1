import test from 'ava';
import { draft, nodeProject } from './project.ts';

const APP = { Dockerfile: 'FROM node\nWORKDIR /shop\nCOPY . .\nCMD node a.js', 'a.js': '' };

test('a file that comes from another stage is traced back to the project', (t) => {
  const { services } = draft(t, {
    'compose.yaml': 'services: { app: { build: . } }',
    Dockerfile:
      'FROM node AS build\nCOPY api /build\nFROM node\nWORKDIR /shop\nCOPY --from=build /build .\nCMD node a.js',
    'api/a.js': '',
  });
  t.like(services['app'], { command: 'node a.js', cwd: 'api', mounts: { '/shop': 'api' } });
});

test('a database keeps its arguments, and what is not used becomes a comment', (t) => {
  const { services, text } = draft(t, {
    ...APP,
    'compose.yaml': `services:
  app: { build: ., extra_hosts: [a=b], restart: always, volumes: ['x:/srv/x'] }
  db: { image: postgres, command: postgres -c default_transaction_isolation=serializable -c config_file=/a.conf }`,
  });
  t.deepEqual(services['db']?.['args'], ['-c', 'default_transaction_isolation=serializable']);
  t.regex(text, /# Not used; .*: -c config_file=\/a\.conf\n/);
  t.regex(text, /# Not used: extra_hosts\n/);
  t.regex(text, /# Not at the paths .*: \/srv\/x\n/);
});

test('variables that name no absent server stay as they are', (t) => {
  const environment = {
    DB: 'postgres',
    DEBUG_DB: 'false',
    DB_NAME: 'shop',
    DB_HOST: 'db',
    DATA: '/shop/data',
  };
  const db = { image: 'postgres', environment: { POSTGRES_DB: 'shop' } };
  const { services } = draft(t, {
    ...APP,
    'compose.yaml': { services: { app: { build: '.', environment }, db } },
  });
  t.deepEqual(services['app']?.['env'], environment);
});

test('a JDBC URL only gets another host, and an unknown parameter stays in .env', (t) => {
  const url = 'jdbc:postgresql://localhost:5432/shop?user=postgres&currentSchema=sales&x=';
  const { services } = draft(t, { ...APP, '.env': `URL=${url}hunter2` });
  t.deepEqual(services['app']?.['env'], { URL: `${url.replace('localhost', 'db')}\${envFile.URL:x}` });
});

test("the project's published image is the application, and one that copies nothing of the project is not", (t) => {
  const { services, text } = draft(t, {
    ...APP,
    'package.json': { name: 'shop' },
    'tool.Dockerfile': 'FROM ruby\nCMD tool',
    'compose.yaml': `services:
  tool: { build: { dockerfile: tool.Dockerfile }, ports: [1080] }
  shop: { image: example/shop, environment: [CURRENCY=EUR] }`,
  });
  t.like(services, { tool: undefined, shop: { command: 'node a.js', env: { CURRENCY: 'EUR' } } });
  t.regex(text, /# tool is left out/);
});

test('an application without a command is drafted, and marked', (t) => {
  const { services, incomplete } = draft(t, nodeProject({}, 'pg'));
  t.like(services, { db: { use: 'postgres' }, app: { command: 'TODO' } });
  t.deepEqual(incomplete, ['app']);
});

test('the variables of pm2 reach the program that replaces it', (t) => {
  const { services } = draft(t, {
    ...nodeProject({ start: 'pm2 start ecosystem.config.json --no-daemon' }),
    'ecosystem.config.json': { apps: [{ script: 'a.js', env: { STAGE: 'live' } }] },
  });
  t.like(services['app'], { command: 'node a.js', env: { STAGE: 'live' } });
});

test('a stand-in gets the name and port of the mail server in .env', (t) => {
  const { services } = draft(t, { ...APP, '.env': 'SMTP_HOST=smtp.example.com\nSMTP_PORT=26' });
  t.deepEqual(services['mail'], { use: 'smtp', port: 26, aliases: ['smtp.example.com'] });
  t.like(services['app'], { after: 'mail', env: undefined });
});

test('tests that use supertest are offered as the client', (t) => {
  const { text } = draft(
    t,
    nodeProject({ start: 'node .', test: 'jest', 'test:e2e': 'jest e2e' }, 'supertest'),
  );
  t.regex(text, /# tests:\n +# {3}command: npm run test:e2e\n/);
});

test('the placeholder of npm init is no test', (t) => {
  const scripts = { start: 'node .', test: 'echo "Error: no test specified" && exit 1' };
  t.notRegex(draft(t, nodeProject(scripts, 'supertest')).text, /# tests:/);
});

test('the folder whose parts are copied into the working directory is where the command starts', (t) => {
  const { services } = draft(t, {
    'compose.yaml': 'services: { app: { build: . } }',
    Dockerfile: 'FROM node\nWORKDIR /shop\nCOPY api/src src\nCMD node src/a.js',
    'api/src/a.js': '',
  });
  t.like(services['app'], { command: 'node src/a.js', cwd: 'api' });
});

test("an image's script counts as a part of its command, and its Dockerfile chooses the example", (t) => {
  const { services, missingSteps } = draft(t, {
    ...nodeProject({ start: 'node dist/a.js', migrate: 'node b.js', build: 'tsc' }, 'pg'),
    Dockerfile: 'FROM node\nCOPY . .\nRUN cp env-example-sql .env\nCMD sh start.sh',
    'start.sh': 'npm run migrate\nnpm start',
    'env-example-a': '',
    'env-example-sql': '',
  });
  t.like(services, { migrate: undefined, app: { envFile: 'env-example-sql' } });
  t.deepEqual(missingSteps, ['npm run build']);
});

test('a job that migrates through a script gets no second migration beside it', (t) => {
  const { services } = draft(t, {
    ...nodeProject({ start: 'node a.js', migrate: 'node b.js' }, 'pg'),
    'compose.yaml': `services:
      db: { image: postgres }
      first: { build: ., command: sh first.sh }
      app: { build: ., depends_on: { first: { condition: service_completed_successfully } } }`,
    Dockerfile: 'FROM node\nCOPY . .\nCMD node a.js',
    'first.sh': 'npm run migrate',
  });
  t.deepEqual(Object.keys(services), ['db', 'first', 'app']);
});
