import test from 'ava';
import fc from 'fast-check';
import { FastPathRequestReader } from '../../../../src/store/server/rest/fast-path-request.ts';
import { compareWithNode } from './compare-with-node.ts';

const GET = 'GET /kv/a%20b?level=one HTTP/1.1\r\nhost: x\r\nAuthorization: Bearer t\r\n\r\n';
const PUT = 'PUT /kv/k HTTP/1.1\r\nhost: x\r\ncontent-length: 11\r\n\r\n{"value":1}';
const read = (text: string) => new FastPathRequestReader().read(Buffer.from(text));

test('a simple request is parsed to its last byte, whatever follows', (t) => {
  t.like(read(GET + PUT), {
    method: 'GET',
    encodedKey: 'a%20b',
    query: 'level=one',
    authorization: 'Bearer t',
    byteLength: GET.length,
  });
  t.like(read(PUT + GET), {
    method: 'PUT',
    encodedKey: 'k',
    query: '',
    body: '{"value":1}',
    byteLength: PUT.length,
  });
});

test('a request with If-None-Match is simple', (t) => {
  t.is(read(GET.replace('host: x', 'host: x\r\nIf-None-Match: "a"'))?.ifNoneMatch, '"a"');
});

test('incomplete requests, cut off at any byte, and all others are left to node:http', (t) => {
  for (const whole of [GET, PUT])
    for (let end = 0; end < whole.length; end += 1) t.is(read(whole.slice(0, end)), undefined);
  for (const [plain, odd] of [
    ['host: x\r\n', ''],
    ['host: x', 'host: x\r\nhost: y'],
    ['host: x', 'host : x'],
    ['host: x', 'host: x\r\n folded: y'],
    ['host: x', 'host: x\r\nif-match: *'],
    ['host: x', 'host: x\r\ntransfer-encoding: chunked'],
    ['host: x', 'host: x\r\nconnection: close'],
    ['host: x', 'host: x\r\nexpect: 100-continue'],
    ['host: x', 'host: x\r\ncontent-length: 11'],
    ['host: x', 'host: \u0001'],
    ['HTTP/1.1', 'HTTP/1.0'],
    ['PUT', 'POST'],
    ['PUT', 'GET'],
    ['/kv/k', '/kv/'],
    ['/kv/k', '/kv/k#l'],
    ['/kv/k', '/kv/k l'],
    ['/kv/k', '/health'],
    ['11', '+11'],
    ['11', '11\t'],
  ] as const)
    t.is(read(PUT.replace(plain, odd)), undefined, odd);
});

test('each request that is simple means the same to node:http', async (t) => {
  const { taken, different } = await compareWithNode(1, 10_000);
  t.is(different, undefined);
  t.true(taken > 1_000, `only ${taken} were simple`);
});

test('a body that may not be valid UTF-8 is left to node:http', (t) => {
  const put = (value: string, encoding: BufferEncoding) =>
    new FastPathRequestReader().read(Buffer.from(PUT.replace('1}', value), encoding));
  t.is(put('é', 'utf8')?.body, '{"value":é');
  t.is(put('é}', 'latin1'), undefined);
});

test('for arbitrary bytes, a parsed request never extends beyond them', (t) => {
  const pieces = fc.constantFrom(
    'GET ',
    'PUT ',
    '/kv/',
    'k',
    '?',
    ' HTTP/1.1',
    '\r\n',
    'host: x',
    'content-length: 3',
    ':',
  );
  fc.assert(
    fc.property(fc.array(pieces, { maxLength: 12 }), (parts) => {
      const text = parts.join('');
      t.true((read(text)?.byteLength ?? 0) <= text.length);
    }),
    { seed: 7, numRuns: 500 },
  );
});
