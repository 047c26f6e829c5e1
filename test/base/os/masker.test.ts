import test from 'ava';
import { Masker, maskLabelled } from '../../../src/base/os/masker.ts';
import { listSecretParts, listSecrets } from '../../../src/tester/services/load/list-secrets.ts';

test('a value that is labelled as a secret is masked', (t) => {
  for (const form of [
    'postgres://app:SECRET@db/shop',
    'redis://:SECRET@cache',
    '{"user":"ann","password":"SECRET"}',
    String.raw`"{\"newPassword\":\"SECRET\"}"`,
    "new Pool({ password: 'SECRET', host })",
    'host=db password=SECRET user=app',
    'GET /?api_key=SECRET&page=2',
    'Authorization: SECRET',
    "{ authorization: 'SECRET' }",
  ]) {
    const secret = /authorization/i.test(form) ? 'Bearer abc' : 'a@b-c';
    t.is(maskLabelled(form.replace('SECRET', secret)), form.replace('SECRET', '***'));
  }
});

test('code and statements that only mention a password stay as they are', (t) => {
  for (const text of [
    'UPDATE users SET password=$1 WHERE id = 2',
    'UPDATE users SET password=? WHERE id = 2',
    'password: process.env.PASSWORD,',
    "if (password === '') return;",
    'http://shop:8080/users/@ann',
  ])
    t.is(maskLabelled(text), text);
});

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

function mask(text: string, secrets: readonly string[]): string {
  const masker = new Masker();
  for (const secret of secrets) masker.add(secret);
  return masker.mask(text);
}

test('a secret is masked wherever a cut divides it', (t) => {
  const secret = 'MADEUP0123456789abcdefghijklmnopqrstuvwxyz';
  for (let length = 4; length <= secret.length; length += 1) {
    t.is(mask(`a ${secret.slice(0, length)}… b`, [secret]), 'a ***… b');
    t.is(mask(`a …${secret.slice(-length)} b`, [secret]), 'a …*** b');
  }
  for (let at = 0; at + 12 <= secret.length; at += 1)
    t.is(mask(`(${secret.slice(at, at + 12)})`, [secret]), '(***)');
});

test('a secret is masked in JSON, percent and base64 encoding', (t) => {
  const secret = 'p"ä/ s+7!';
  for (const form of [
    'p\\"ä/ s+7!',
    'p\\"\\u00e4\\/ s+7!',
    encodeURIComponent(secret),
    'p%22%C3%A4%2F+s%2B7%21',
  ])
    t.is(mask(`<${form}>`, [secret]), '<***>');
  for (const user of ['a', 'ab', 'abc'])
    t.regex(mask(Buffer.from(`${user}:${secret}.`).toString('base64'), [secret]), /^.{3,6}\*\*\*.{2,6}$/);
});

test('a very short secret is masked only as a whole word', (t) => {
  t.is(mask('a7f3, digest 09a7f3bc', ['a7f3']), '***, digest 09a7f3bc');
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

test('a word or a domain that a secret also has stays readable', (t) => {
  const secrets = ['noreply@example.com', 'reservations-dev-secret', 'extraordinary'];
  const text = 'POST /reservations reservations-reservations.yaml bob@example.com andy@example.com';
  t.is(mask(text, secrets), text);
  t.is(mask(secrets.join(' '), secrets), '*** *** ***');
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
