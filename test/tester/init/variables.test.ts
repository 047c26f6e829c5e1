import test from 'ava';
import { interpolate } from '../../../src/tester/services/load/interpolate.ts';
import { draft, nodeProject } from './project.ts';

test('variables are interpolated as the Compose specification says', (t) => {
  const variables = (name: string): string | undefined => ({ A: 'a', E: '' })[name];
  const text = '$A #{A}x $$A #{E:-d} #{E-d}. #{U-d} #{U:-#{A}} #{A:+o} #{E:+o}. #{A:?needed} $U.';
  t.is(interpolate(text.replaceAll('#', '$'), variables), 'a ax $A d . d a o . a .');
});

test('no secret of .env reaches the scenario, and a server agrees with its client on the password', (t) => {
  const { text, services } = draft(t, {
    ...nodeProject({ start: 'node .' }),
    '.env': `POSTGRES_USER=shop
POSTGRES_PASSWORD=hunter1
DATABASE_URL="postgres://shop:hunter1@localhost:5432/shop?sslmode=disable&password=hunter2"
STRIPE=hunter3
HOOK=https://hunter4@hooks.example.com/hunter5?a=hunter6
PIN=7777
SMTP_USER=hunter10
HOOK_PATH=hunter11
PASSPORT=hunter12
TOKEN_NAME=hunter8
PASSED_ON=hunter9`,
    'compose.yaml': `services:
  db: { image: postgres, env_file: .env }
  app:
    build: .
    command: node . --key $STRIPE
    environment: [PASSED_ON, SMTP_USER, HOOK_PATH, PASSPORT, A=$STRIPE, B=$HOOK, C=$PIN, D=$TOKEN_NAME, E=$DATABASE_URL]`,
  });
  t.notRegex(text, /hunter|7777/);
  t.like(services['db'], { user: 'shop', password: 'simulated', database: 'shop' });
  t.like(services['app'], {
    envFile: '.env',
    env: {
      DATABASE_URL: 'postgres://shop:simulated@db:5432/shop?sslmode=disable&password=simulated',
      POSTGRES_PASSWORD: 'simulated',
      B: `\${envFile.HOOK}`,
      PASSED_ON: `\${envFile.PASSED_ON}`,
    },
  });
});

test('a secret in an unusual URL is not copied either', (t) => {
  const urls = [
    'sqlserver://host;user=sa;password=hunter',
    'postgres://host/db?password=a@hunter',
    'postgres://me:hunter?1@host/db',
    'jdbc:mysql://host/db;password=hunter',
    'postgres://host/db?options=hunter&jwt=hunter',
    'postgres://host/db?hunter',
    'postgres://host/db#hunter',
    'postgres://me:123?hunter=1@host/db',
    'redis://hunter@host',
    'https://example.com/a?mail=a@hunter',
  ];
  const { text } = draft(t, {
    ...nodeProject({ start: 'node .' }),
    '.env': urls.map((url, index) => `U${index}=${url}`).join('\n'),
    'compose.yaml': `services: { app: { build: ., environment: [${urls.map((_, index) => `V${index}=$U${index}`)}] } }`,
  });
  t.notRegex(text, /hunter/);
  t.regex(text, /V0: \$\{envFile\.U0\}/);
});

test('a database in a cloud becomes a simulated one', (t) => {
  const { services, text } = draft(t, {
    ...nodeProject({ start: 'node .' }, 'mongoose'),
    '.env': 'MONGO_URI=mongodb+srv://me:hunter/2@cluster0.example.net/blog?retryWrites=true\nPORT=5000',
  });
  t.deepEqual(services, {
    db: { use: 'mongodb', database: 'blog', user: 'me', password: 'simulated', replicaSet: 'rs0' },
    app: {
      command: 'npm start',
      port: 5000,
      after: 'db',
      envFile: '.env',
      env: { MONGO_URI: 'mongodb://me:simulated@db/blog?retryWrites=true' },
    },
  });
  t.notRegex(text, /hunter/);
});

test('an example stands in for a missing .env, and its empty secrets are filled', (t) => {
  const { services, text } = draft(t, {
    ...nodeProject({ start: 'node .' }, 'mysql2'),
    '.env.example': 'DB_HOST=localhost\nDB_USER=app\nDB_PASS=\nDB_NAME=app\nJWT_SECRET=\nSENTRY_DSN=\n',
  });
  t.deepEqual(services['db'], { use: 'mysql', database: 'app', user: 'app' });
  t.like(services['app'], { envFile: '.env.example' });
  t.deepEqual(services['app']?.['env'], { DB_HOST: 'db', JWT_SECRET: 'simulated-secret-0123456789abcdef' });
  t.regex(text, /# Empty in \.env\.example.*SENTRY_DSN/);
});

test('a driver alone asks for a server, unless there is one for SQLite too', (t) => {
  const { services } = draft(t, nodeProject({ start: 'node .' }, 'pg'));
  t.deepEqual(services['db'], { use: 'postgres' });
  t.deepEqual(services['app']?.['env'], { DATABASE_URL: 'postgres://postgres@db/postgres' });
  t.deepEqual(Object.keys(draft(t, nodeProject({ start: 'node .' }, 'mysql2', 'sqlite3')).services), ['app']);
});

test('MongoDB becomes the replica set that a URL or its command names', (t) => {
  const project = nodeProject({ start: 'node .' }, 'mongoose');
  t.like(draft(t, { ...project, '.env': 'DB_URL=mongodb://localhost/pay?replicaSet=main' }).services, {
    db: { replicaSet: 'main' },
    app: { env: { DB_URL: 'mongodb://db/pay?replicaSet=main' } },
  });
  const compose = 'services: { db: { image: mongo, command: ["--replSet", "one"] } }';
  t.like(draft(t, { ...project, 'compose.yaml': compose }).services, { db: { replicaSet: 'one' } });
});
