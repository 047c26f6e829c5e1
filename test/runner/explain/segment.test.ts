import test from 'ava';
import { formatSegment } from '../../../src/runner/explain/segment.ts';

const segment = (fields: object): string =>
  JSON.stringify({ id: '1.2', fromClient: true, port: 80, ack: 1, ...fields });

for (const [fields, words] of [
  [{ kind: 'data', seq: 1, data: 'POST /orders HTTP/1.1\r\nhost: shop\r\n\r\ntea' }, 'POST /orders'],
  [{ kind: 'data', seq: 1, data: 'HTTP/1.1 503 Service Unavailable\r\n\r\n' }, '503 Service Unavailable'],
  [{ kind: 'data', seq: 1, data: '*2\r\n$3\r\nget\r\n$4\r\nlock\r\n' }, 'get lock'],
  [{ kind: 'data', seq: 1, data: '\u0000\u0001\u0002' }, '3 bytes'],
  [{ kind: 'open', seq: 0 }, 'opens a connection to port 80'],
  [{ kind: 'reset' }, 'resets the connection'],
] as const) {
  test(`a segment of a connection is shown as: ${words}`, (t) => {
    t.is(formatSegment(segment(fields)), words);
  });
}

test('a segment is formatted as one short line, and other messages are not', (t) => {
  t.true(
    (formatSegment(segment({ kind: 'data', data: `GET /${'x'.repeat(9000)} HTTP/1.1\r\n` }))?.length ?? 0) <
      200,
  );
  for (const other of ['{"body":{"type":"read"}}', '"vote"', 'no JSON', 'null'])
    t.is(formatSegment(other), undefined);
});
