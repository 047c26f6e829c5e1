import test from 'ava';
import { listSecretParts, listSecrets } from '../../../src/tester/services/load/list-secrets.ts';
import { mask } from '../../base/os/mask.ts';

test('the secrets of a scenario are masked wherever they stand, unless they are plain words', (t) => {
  const env = {
    JWT_SECRET: 'k3y-of-jwt',
    URL: 'mysql://app:Tr0ub4dor@db',
    PGPASSWORD: 'postgres',
    NAME: 'shop-2000',
  };
  const secrets = listSecrets({ service: 'app', file: 'app.js', env }, []);
  t.is(mask('k3y-of-jwt, Tr0ub4dor, postgres, shop-2000', secrets), '***, ***, postgres, shop-2000');
});

test('a word is masked as the password of a URL, unless it is also its user, scheme or host', (t) => {
  const list = (url: string) =>
    new Set(listSecrets({ service: 'app', file: 'app.js', env: {} }, [['DB_URL', url]]));
  t.deepEqual(list('postgres://app:marmalade@db/app'), new Set(['marmalade']));
  for (const url of ['mysql://shop:shop@db', 'postgres://app:postgres@db', 'amqp://app:rabbit@rabbit:5672'])
    t.deepEqual(list(url), new Set(), url);
});

test('ports, booleans and ordinary words of a file of variables are no secrets', (t) => {
  for (const value of [
    '27017',
    'true',
    'production',
    '15m',
    '3600000',
    '/api/v1',
    'us-east-1',
    'member_accounts',
    'http://localhost:3000/auth',
    '127.0.0.1',
  ])
    t.deepEqual(listSecretParts('SETTING', value), [], value);
});

test('any other value of a file of variables is a secret, also inside a URL', (t) => {
  for (const [name, value, shown] of [
    ['ANY', 'hunter2', '***'],
    ['ANY', 'correct horse battery staple', '***'],
    ['HASH_SALT', 'sea-salt', '***'],
    ['PIN', '482913', '***'],
    ['DSN', 'https://9f86d081884c@errors.example/7?sig=Zx81&v=2', 'https://***@errors.example/7?sig=***&v=2'],
    ['HOOK', 'https://chat.example/services/T0A1B2C3', 'https://chat.example/services/***'],
    ['URL', 'postgres://shop2024:a%40b-c@db/shop2024', 'postgres://shop2024:***@db/shop2024'],
  ] as const)
    t.is(mask(value, listSecretParts(name, value)), shown);
});

test('numeric passwords, phrases, and the items of lists and of JSON are secrets', (t) => {
  for (const [name, value, part = value] of [
    ['DB_PASSWORD', '4821xq'],
    ['ADMIN_PIN', '73914'],
    ['SEED_PHRASE', 'Purple-Monkey-Dishwasher'],
    ['API_KEYS', 'Ab3dE9xQ,Zk4mP0sT', 'Zk4mP0sT'],
    ['GCP_CREDENTIALS', '{"user":"svc","token":"Zx81Qp7w"}', 'Zx81Qp7w'],
  ] as [string, string, string?][])
    t.is(mask(`svc ${part}`, listSecretParts(name, value)), 'svc ***');
  t.deepEqual(listSecretParts('TOKEN_TTL', '86400'), []);
  t.deepEqual(listSecrets({ service: 'app', file: 'app.js', env: { DB_PASSWORD: '12345000' } }, []), [
    '12345000',
  ]);
});
