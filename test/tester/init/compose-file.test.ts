import test from 'ava';
import { draft, nodeProject } from './project.ts';

const APP = nodeProject({ start: 'node server.js' });

test('a compose file gives services, their order, ports, names and health checks', (t) => {
  const { services, text, client } = draft(t, {
    ...APP,
    'sql/2-data.sql': '',
    'sql/1-tables.sql': '',
    'sql/README.md': '',
    Dockerfile: 'FROM node\nCOPY . .\nEXPOSE 4000',
    'compose.yaml': `
x-shared: &shared { build: ., environment: [MODE=fast, EMPTY=] }
services:
  Web.API:
    <<: *shared
    ports: ['9229:9229', '127.0.0.1:80:\${PORT:-4000}/tcp']
    depends_on: { setup: { condition: service_completed_successfully }, mail: {}, worker: {} }
    healthcheck: { test: [CMD, curl, -f, 'http://localhost:4000/health'] }
    deploy: { replicas: 2 }
  setup: { <<: *shared, command: node setup.js }
  worker: { <<: *shared, command: [node, worker.js, a b] }
  db:
    image: docker.io/library/postgres:16
    container_name: shop_db
    environment: { POSTGRES_USER: shop, POSTGRES_PASSWORD: open }
    volumes: ['./sql:/docker-entrypoint-initdb.d:ro', 'data:/var/lib/postgresql/data']
  mail: { image: axllent/mailpit, ports: [1025] }
  queue: { image: rabbitmq, ports: [5672] }
  adminer: { image: adminer }
  debug: { build: ., profiles: [debug] }`,
  });
  const env = { MODE: 'fast', EMPTY: '' };
  t.deepEqual(services, {
    db: {
      use: 'postgres',
      database: 'shop',
      user: 'shop',
      password: 'open',
      init: ['sql/1-tables.sql', 'sql/2-data.sql'],
      aliases: ['shop_db'],
    },
    mail: { use: 'smtp' },
    'web-api': {
      command: 'npm start',
      port: 4000,
      hosts: 2,
      // The worker neither listens nor ends, so nothing may wait for it.
      after: ['db', 'mail', 'setup'],
      ready: { path: '/health' },
      aliases: ['web.api'],
      env,
    },
    setup: { command: 'node setup.js', after: ['db', 'mail'], env },
    worker: { command: "node worker.js 'a b'", after: ['db', 'mail'], env },
  });
  t.is(client?.url, 'http://web-api:4000/health');
  t.regex(text, /# queue is left out: .*install rabbitmq.*port: 5672/);
  t.regex(text, /# adminer is left out/);
  t.regex(text, /# debug is left out: .*profile debug/);
});

test('extends, include and the override file are merged', (t) => {
  const { services } = draft(t, {
    ...APP,
    'base.yml': 'services: { base: { build: ., environment: [A=1, B=1], ports: [3001] } }',
    'db.yml': 'services: { db: { image: mongo } }',
    'docker-compose.yml':
      'include: [db.yml]\nservices: { app: { extends: { file: base.yml, service: base }, environment: { B: 2 } } }',
    'docker-compose.override.yml': 'services: { app: { command: node other.js, environment: [C=3] } }',
  });
  t.deepEqual(services, {
    db: { use: 'mongodb' },
    app: { command: 'node other.js', port: 3001, after: 'db', env: { A: '1', B: '2', C: '3' } },
  });
});

test('the paths of a Dockerfile become those of the project', (t) => {
  const { services } = draft(t, {
    'compose.yaml': 'services: { api: { build: { context: ., target: run } } }',
    'back/package.json': {},
    'back/main.js': '',
    'start.sh': '#!/usr/bin/env bash\n',
    Dockerfile: `ARG VERSION=20
FROM node:\${VERSION} AS base
ARG PORT=8081
ENV DATA=/code/data PATH=/code/bin:$PATH
WORKDIR /code
COPY back/ .
FROM base AS run
COPY start.sh /usr/local/bin/
EXPOSE $PORT/tcp
ENTRYPOINT ["tini", "--", "start.sh"]
CMD ["node", \\
  "/code/main.js", "two words"]
FROM base AS test
CMD npm test`,
  });
  t.deepEqual(services['api'], {
    command: "bash ./../start.sh node ./main.js 'two words'",
    cwd: 'back',
    port: 8081,
    mounts: { '/code': 'back', '/usr/local/bin/start.sh': 'start.sh' },
    env: { DATA: '/code/data' },
  });
});

test('an image of a language runs the folder that is mounted into it', (t) => {
  const { services } = draft(t, {
    'api/package.json': { scripts: { start: 'node .' } },
    'compose.yaml': `services:
  api:
    image: node:20
    working_dir: /app
    volumes: [./api:/app]
    command: sh -c "./wait-for-it.sh db:5432 -- npm install && yarn start"
    ports: [3000]`,
  });
  t.deepEqual(services['api'], { command: 'npm start', cwd: 'api', port: 3000, mounts: { '/app': 'api' } });
});

test('an application outside the compose file finds its server at the published port', (t) => {
  const { services } = draft(t, {
    ...nodeProject({ start: 'node .' }, 'pg'),
    'database/schema.sql': '',
    '.env.template': 'DB_HOST=your_host\nDB_PORT=your_port\nDB_USER=your_user\nDB_PASSWORD=your_password\n',
    'compose.yaml': `services:
  pg: { image: postgres, ports: ['5434:5432'], environment: [POSTGRES_USER=u, POSTGRES_PASSWORD=p] }`,
  });
  t.like(services['pg'], { port: 5434, init: undefined });
  t.deepEqual(services['app']?.['env'], { DB_HOST: 'pg', DB_PORT: '5434', DB_USER: 'u', DB_PASSWORD: 'p' });
});

test('a proxy and a front end are left out, and the application behind them gets a port', (t) => {
  const { services } = draft(t, {
    'compose.yaml':
      'services: { proxy: { image: nginx, ports: [80] }, ui: { build: ui }, api: { build: api } }',
    'ui/package.json': { scripts: { start: 'react-scripts start' } },
    'api/package.json': { main: 'app.js' },
    'api/a/index.js': ' '.repeat(2 << 20),
    'api/app.js': 'app.listen(process.env.PORT || 5050)',
  });
  t.deepEqual(services, { api: { command: 'node app.js', cwd: 'api', port: 3000 } });
});

for (const [title, files, message] of [
  ['an empty folder', {}, /^found nothing to start; run init in a folder with/],
  ['only images', { 'compose.yaml': 'services: { blog: { image: ghost } }' }, /blog: Orrery runs no image/],
  [
    'invalid YAML',
    { 'compose.yaml': 'services:\n  a: [hunter2\n' },
    /^compose\.yaml: (?!.*hunter2).*line \d+/s,
  ],
  ['no services', { 'compose.yaml': '- 1' }, /^compose\.yaml: no services/],
  ['a cycle of files', { 'compose.yaml': 'include: [compose.yaml]' }, /includes or extends itself/],
  ['a cycle of services', { 'compose.yaml': 'services: { a: { extends: a } }' }, /extends itself/],
  ['an open quote', { 'compose.yaml': `services: { a: { build: ., command: "x 'y" } }` }, /is no command/],
  ['invalid JSON', { 'package.json': '{' }, /^package\.json: .*correct the file/],
] as const)
  test(`a project with ${title} is refused`, (t) => {
    t.throws(() => draft(t, files), { name: 'UserError', message });
  });

test('Redis gets use, with the port, the password and the arguments of its command', (t) => {
  const cache = {
    image: 'valkey/valkey',
    command: 'valkey-server --port 7000 --requirepass open --appendonly yes',
  };
  const { services } = draft(t, {
    ...nodeProject({ start: 'node .' }),
    'compose.yaml': { services: { cache } },
  });
  t.deepEqual(services['cache'], {
    use: 'redis',
    port: 7000,
    password: 'open',
    args: ['--save', '3600', '1', '--appendonly', 'yes'],
  });
});
