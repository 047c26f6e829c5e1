import test from 'ava';
import {
  FieldReader,
  formatRecords,
  formatRequest,
  parseRecords,
} from '../../../../src/tester/services/native/tracer-format.ts';

test('a request has the size of its records, whose bytes may look like lines', (t) => {
  const records = formatRecords([{ kind: 'data', connection: 3, number: -1, bytes: Buffer.from('a 1\n') }]);
  t.is(formatRequest(5e12, records).toString(), '5000000000000 16\ndata 3 -1 4\na 1\n');
});

test('records keep kinds that begin alike, and negative and large numbers', (t) => {
  const records = parseRecords(Buffer.from('datagram 1 -2 2\n\n data 0 9223372036854775000 0\n'));
  t.deepEqual(records, [
    { kind: 'datagram', connection: 1, number: -2, bytes: Buffer.from('\n ') },
    { kind: 'data', connection: 0, number: Number('9223372036854775000'), bytes: Buffer.alloc(0) },
  ]);
});

test('a reply that is cut off asks for more bytes, but not for more than it has', (t) => {
  const reply = Buffer.from('wait -1 10\n0123456789');
  for (let length = 1; length < reply.length; length += 1) {
    const reader = new FieldReader(reply.subarray(0, length));
    reader.readWord();
    reader.readInteger();
    reader.readBytes(reader.readInteger());
    t.true(reader.offset > length && reader.offset <= reply.length, `cut at ${length}`);
  }
});
