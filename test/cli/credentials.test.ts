import test from 'ava';
import { maskCredentials } from '../../src/cli/credentials.ts';
import { checkQueueUrl, maskPassword } from '../../src/cli/sweep/redis.ts';
import { formatUsageError } from '../../src/cli/usage-error.ts';

const ADDRESSES = [
  'redis://:9041/x@127.0.0.1:1',
  'redis://:9041@127.0.0.1:1/x',
  'redis://user:90@41@127.0.0.1/0/1',
  'redis://:90#41@127.0.0.1:1',
  'redis://9041/x@127.0.0.1:1',
  'redis://9041?x@127.0.0.1:1',
  'redis://user:9041:127.0.0.1:1',
  'http://user:9041@127.0.0.1:1',
  'user:9041@127.0.0.1:1',
  'redis:9041@127.0.0.1',
];

for (const address of ADDRESSES) {
  test(`a mistyped address of Redis is refused without a part of its password: ${address}`, (t) => {
    const { message } = t.throws(() => checkQueueUrl(address)) ?? {};
    t.notRegex(message ?? '', /90|41/);
    t.regex(message ?? '', /^--queue .*; allowed: redis:/);
  });
}

test('the URL of Redis is printed without its password', (t) => {
  t.is(maskPassword(checkQueueUrl('redis://user:90@41@127.0.0.1:1/2')), 'redis://user:***@127.0.0.1:1/2');
  t.is(maskPassword(checkQueueUrl('redis://127.0.0.1:1')), 'redis://127.0.0.1:1');
});

test('a command line is printed without tokens and passwords', (t) => {
  const args = [
    'put',
    '--token',
    '9041',
    '--readToken=9041',
    '--queue=redis://:9041@h',
    '--at',
    'u:9041@h:1',
    'k',
  ];
  const shown = ['put', '--token', '***', '--readToken=***', '--queue=***', '--at', '***', 'k'];
  t.deepEqual(maskCredentials(args), shown);
  t.deepEqual(maskCredentials(['get', '--at', '127.0.0.1:1', 'token=x']), [
    'get',
    '--at',
    '127.0.0.1:1',
    'token=x',
  ]);
});

test('an unexpected argument is not printed if it may be part of a token', (t) => {
  const format = (...args: string[]) =>
    formatUsageError('Unknown argument: 9041', { command: args[0] ?? '', args, flags: ['token'] });
  t.is(format('serve', '--token', 'my', '9041'), 'there is one argument too many');
  t.is(format('serve', '9041'), "'9041' is one argument too many");
});
