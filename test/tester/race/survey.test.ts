import { gzipSync } from 'node:zlib';
import test from 'ava';
import { parseMessage, toCallRow } from '../../../src/tester/race/play/http-message.ts';
import { describeRequest, listSecretsOfFlow } from '../../../src/tester/race/play/survey.ts';
import type { Exchange } from '../../../src/tester/services/traffic/exchange.ts';
import { MAIL_SHAPE } from '../../../src/tester/services/traffic/smtp.ts';

const request = (index: number, head: string, body = '', response = '') => ({
  index,
  route: '',
  summary: '',
  status: 200,
  client: 1,
  server: 2,
  port: 80,
  bytes: `${head}\r\n\r\n${body}`,
  response: `HTTP/1.1 200 OK\r\n\r\n${response}`,
});

test('a generated value from a response is a secret, and a rolling cookie is a renewed one', (t) => {
  const flow = (salt: string) => [
    request(0, 'POST /login HTTP/1.1', '', `session-1${salt} constant-word`),
    request(
      1,
      `POST /constant-word HTTP/1.1\r\nCookie: s=session-1${salt}`,
      '',
      `session-2${salt} document${salt}`,
    ),
    request(2, `PUT /document${salt} HTTP/1.1\r\nCookie: s=session-2${salt}`),
  ];
  t.deepEqual(listSecretsOfFlow(flow('a'), flow('b')), [
    [],
    [{ text: 'session-1a', from: 0, isRenewed: false }],
    [
      { text: 'documenta', from: 1, isRenewed: false },
      { text: 'session-2a', from: 1, isRenewed: true },
    ],
  ]);
});

for (const [body, procedure] of [
  ['{"query":"mutation Pay($card: Card = {a: 1}) { result: pay(card: $card) { id } }"}', 'pay'],
  ['{"query":"{ cart { id } }"}', 'cart'],
  ['{"query":"green tea"}', undefined],
  ['{"jsonrpc":"2.0","method":"cart.add"}', 'cart.add'],
  ['<methodCall><methodName>wp.newPost</methodName></methodCall>', 'wp.newPost'],
] as const)
  test(`the procedure of ${body} is ${procedure}`, (t) =>
    t.is(describeRequest(request(0, 'POST / HTTP/1.1', body), [], []).procedure, procedure));

test('a body is read through chunks and compression, after an interim response', (t) => {
  const packed = gzipSync('café').toString('latin1');
  const chunks = [packed.slice(0, 5), packed.slice(5), ''].map(
    (chunk) => `${chunk.length.toString(16)}\r\n${chunk}\r\n`,
  );
  const head =
    'HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nContent-Encoding: gzip';
  t.is(parseMessage(`${head}\r\n\r\n${chunks.join('')}`).body, 'café');
});

test('messages with an invalid head differ by their bytes, and an interim response alone has no status', (t) => {
  const parse = (body: string) => parseMessage(`HTTP/1.1 200 OK\r\nno colon\r\n\r\n${body}`);
  t.notDeepEqual(parse('a'), parse('b'));
  t.is(parse('a').firstLine, 'HTTP/1.1 200 OK');
  t.is(parseMessage('HTTP/1.1 100 Continue\r\n\r\n').firstLine, '');
});

test('a mail in Base64 is compared by its text', (t) => {
  const mail = 'Content-Transfer-Encoding: base64\r\nSubject: Hi\r\n\r\nWW91ciBj\r\nb2RlOiA3\r\n.';
  const exchange = {
    shape: MAIL_SHAPE,
    parameters: [],
    request: { start: 0, end: mail.length },
  } as unknown as Exchange;
  t.deepEqual(toCallRow(exchange, mail).at(-1), ['body', 'Your code: 7\r\n.']);
});
