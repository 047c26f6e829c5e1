import test from 'ava';
import { maskLabelled } from '../../../src/base/os/masker.ts';
import { mask } from './mask.ts';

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

test('a word or a domain that a secret also has stays readable', (t) => {
  const secrets = ['noreply@example.com', 'reservations-dev-secret', 'extraordinary'];
  const text = 'POST /reservations reservations-reservations.yaml bob@example.com andy@example.com';
  t.is(mask(text, secrets), text);
  t.is(mask(secrets.join(' '), secrets), '*** *** ***');
});
