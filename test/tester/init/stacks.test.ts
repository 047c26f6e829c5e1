import test from 'ava';
import type { Files } from '../../cli/project.ts';
import { needs, succeeds } from '../../needs.ts';
import { draft, nodeProject } from './project.ts';

const VENV = {
  '.venv/bin/python': '',
  '.venv/bin/gunicorn': '',
  '.venv/bin/uvicorn': '',
  '.venv/bin/flask': '',
};
const GO = {
  'go.mod': 'module example.com/shop/v2\n',
  'cmd/api/main.go': 'package main\nListenAndServe(":8010")',
};

/** A title, a project, fields of its service `app`, and the steps that are missing. */
const CASES: readonly (readonly [string, Files, object, ...string[]])[] = [
  [
    'a script that compiles gives way to start:prod',
    nodeProject({ start: 'nest start', 'start:prod': 'node dist/main', build: 'nest build' }),
    { command: 'npm run start:prod' },
    'npm run build',
  ],
  [
    'a finished build is not asked for',
    { ...nodeProject({ start: 'node dist/main', build: 'tsc' }), 'dist/main.js': '' },
    { command: 'npm start' },
  ],
  [
    'a build before the start happens outside',
    nodeProject({ start: 'npm run build && node dist/a.js', build: 'tsc' }),
    { command: 'node dist/a.js' },
    'npm run build',
  ],
  [
    'nodemon is left out',
    nodeProject({ dev: 'nodemon -L -r dotenv/config src/index.js' }),
    { command: 'node -r dotenv/config src/index.js' },
  ],
  [
    'ts-node gets the time to compile',
    nodeProject({ start: 'ts-node src/main.ts' }),
    { limits: { cpuSeconds: 120 } },
  ],
  [
    'pm2 is left out',
    nodeProject({ start: 'cross-env NODE_ENV=production pm2 start ./a.js' }),
    { command: 'node ./a.js', env: { NODE_ENV: 'production' } },
  ],
  [
    'Next.js runs from its build',
    nodeProject({ dev: 'next dev', start: 'next start -p 3100', build: 'next build' }),
    { command: 'npm start', port: 3100 },
    'npm run build',
  ],
  [
    'missing packages are named',
    { 'package.json': { dependencies: { absent: '1' } }, 'package-lock.json': '', 'server.js': '' },
    { command: 'node server.js' },
    'npm ci',
  ],
  [
    'a back end in a folder is found',
    { 'server/package.json': { dependencies: { absent: '1' } }, 'server/index.js': '' },
    { cwd: 'server' },
    '(cd server && npm install)',
  ],
  [
    'the configuration of Prisma names its schema and its migrations',
    {
      ...nodeProject({ start: 'node .' }),
      'prisma.config.ts':
        "// schema: 'old'\nexport default { schema: path.join('db', 'models'), migrations: { path: 'db/steps' } }",
      'db/models/main.prisma': 'datasource db { provider = "sqlite" }',
      'db/steps/1.sql': '',
    },
    { command: "sh -c 'node_modules/.bin/prisma migrate deploy && exec npm start'" },
  ],
  [
    'a migration of SQLite runs on the same host',
    nodeProject({ start: 'node .', 'db:migrate': 'x' }, 'better-sqlite3'),
    { command: "sh -c 'npm run db:migrate && exec npm start'" },
  ],
  [
    'a script that is rewritten keeps its arguments and its hook, and does not remove the build',
    nodeProject(
      {
        start: 'node .',
        wipe: 'rm -rf built',
        preschema: 'node check',
        schema: 'npm run wipe && npm run build && node schema',
        migrate: 'npm run schema -- up --all',
      },
      'better-sqlite3',
    ),
    {
      command: String.raw`sh -c 'sh -c '\''npm run preschema && node schema up --all'\'' && exec npm start'`,
    },
  ],
  [
    'a migration tool without a direction goes up',
    nodeProject({ start: 'node .', migrate: 'db-migrate' }, 'better-sqlite3'),
    { command: "sh -c 'npm run migrate up && exec npm start'" },
  ],
  [
    'a hook that prepares a build is left out',
    nodeProject({ prestart: 'rimraf dist', start: 'nodemon a.js' }),
    { command: 'node a.js' },
  ],
  [
    'a redirection is no argument of a script',
    { ...nodeProject({ start: 'nodemon a.js' }), Procfile: 'web: yarn dotenv yarn start 2>&1' },
    { command: "sh -c 'npx dotenv node a.js 2>&1'" },
  ],
  [
    'a watcher passes on the arguments of its script',
    { ...nodeProject({ start: 'nodemon a.js' }), Procfile: 'web: npm start -- --quiet' },
    { command: 'node a.js --quiet' },
  ],
  [
    'a Procfile is a line for a shell',
    { ...nodeProject({}), Procfile: 'web: node a.js --port $PORT\r\n' },
    { command: "sh -c 'node a.js --port $PORT'", port: 3000 },
  ],
  [
    'Django does not reload',
    { ...VENV, 'manage.py': 'import django' },
    {
      command:
        "sh -c '.venv/bin/python manage.py migrate && exec .venv/bin/python manage.py runserver --noreload 0.0.0.0:8000'",
    },
  ],
  [
    'FastAPI is found in its module',
    { ...VENV, 'requirements.txt': 'fastapi', 'shop/main.py': 'api = FastAPI()' },
    { command: '.venv/bin/uvicorn shop.main:api --host 0.0.0.0 --port 8000' },
  ],
  [
    'Flask is found in its factory',
    { ...VENV, 'pyproject.toml': 'flask', 'shop/__init__.py': '  app = Flask(x)' },
    { command: '.venv/bin/flask --app shop run --host 0.0.0.0 --port 8000' },
  ],
  [
    'a shell line finds the virtual environment',
    { ...VENV, 'setup.py': '', Dockerfile: 'FROM python\nCMD a; uvicorn m:a --reload --port 81' },
    { command: "sh -c 'PATH=$PWD/.venv/bin:$PATH; a; uvicorn m:a --port 81'", port: 81 },
  ],
  [
    'a missing Python framework is installed first',
    { 'requirements.txt': 'litestar', 'app.py': 'app = Litestar()' },
    { command: '.venv/bin/uvicorn app:app --host 0.0.0.0 --port 8000' },
    'python3 -m venv .venv && .venv/bin/pip install -r requirements.txt',
  ],
  [
    'Rails is not taken for its package.json',
    { ...nodeProject({ start: 'x' }), Gemfile: 'gem "sqlite3"', 'bin/rails': '' },
    { command: "sh -c 'bin/rails db:prepare && exec bin/rails server -b 0.0.0.0 -p 3000'" },
    'bundle install',
  ],
  [
    'a tool that npx would download is installed first',
    { ...nodeProject({ start: 'node .' }, 'pg'), '.sequelizerc': '' },
    { after: 'migrate' },
    'npm install -D sequelize-cli',
  ],
  [
    'a tool of the development packages is installed with them',
    { 'package.json': { scripts: { start: 'npx tsx a.ts' }, devDependencies: { tsx: '*' } } },
    { command: 'npm start' },
    'npm install',
  ],
  [
    'the back end of a workspace is started, and not its root',
    {
      'package.json': { workspaces: ['web', 'backend'], scripts: { dev: 'concurrently a b' } },
      'backend/package.json': { scripts: { start: 'node .' } },
    },
    { command: 'npm start', cwd: 'backend' },
  ],
  [
    'a workspace of pnpm is searched by its patterns',
    {
      ...nodeProject({ dev: 'turbo dev' }),
      'pnpm-workspace.yaml': "packages:\n  - 'apps/*'\n",
      'apps/api/package.json': { scripts: { start: 'node .' } },
    },
    { command: 'npm start', cwd: 'apps/api' },
  ],
  [
    'a library of a workspace is not started',
    {
      'package.json': { workspaces: ['packages/*', 7], scripts: { start: 'node server.js' } },
      'packages/api-client/package.json': { main: 'index.js' },
      'packages/api-client/index.js': '',
    },
    { command: 'npm start', cwd: undefined },
  ],
  [
    'a program of npx is not taken for the name of a package',
    { 'package.json': { workspaces: null, scripts: { start: 'npx serve-it' } } },
    { command: 'npm start' },
  ],
  ['Go runs from a binary', GO, { command: 'bin/api', port: 8080 }, 'go build -o bin/api ./cmd/api'],
  [
    'a binary of an image is built here',
    { ...GO, 'bin/api': '', Dockerfile: 'FROM scratch\nCMD ["/server", "serve"]' },
    { command: 'bin/api serve' },
  ],
];

for (const [title, files, fields, ...steps] of CASES)
  test(title, (t) => {
    const { services, missingSteps } = draft(t, files);
    t.like(services['app'], fields);
    t.deepEqual(missingSteps, steps);
  });

test('a migration runs once after the database, with the variables of the application', (t) => {
  const { services, text } = draft(t, {
    ...nodeProject({ start: 'node .' }, 'pg'),
    Procfile: 'web: node web.js\nworker: node worker.js\nrelease: node tables.js\n',
  });
  const env = { DATABASE_URL: 'postgres://postgres@db/postgres' };
  t.deepEqual(services, {
    db: { use: 'postgres' },
    migrate: { command: 'node tables.js', after: 'db', env },
    app: { command: 'node web.js', port: 3000, after: 'migrate', env },
    worker: { command: 'node worker.js', after: 'migrate', env },
  });
  t.is(text.match(/postgres:\/\//g)?.length, 1);
});

needs(succeeds('! python3 -c "import aiomysql"')).test(
  'a Python project that names SQLite gets no server for a driver that is not installed',
  (t) => {
    const listServices = (url: string): readonly string[] =>
      Object.keys(draft(t, { 'requirements.txt': 'aiomysql', 'app.py': `URL = '${url}'` }).services);
    t.deepEqual(listServices('sqlite:///shop.db'), ['app']);
    t.deepEqual(listServices(''), ['db', 'app']);
  },
);
