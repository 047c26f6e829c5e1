import test from 'ava';
import { openStream } from '../../../src/base/lib/random.ts';
import { maskVaryingWords } from '../../../src/base/lib/varying-words.ts';
import { formatFingerprint } from '../../../src/runner/run/failure-identity.ts';
import { drawRandomValue } from '../../../src/sim/clients/draw-operation.ts';

const format = (...cause: string[]) =>
  formatFingerprint({ checker: 'protocol', kind: 'signal 6', service: 'db', cause });

test('times, numbers, addresses and IDs are masked, and a source line is not', (t) => {
  const id = 'abcdefab-cafe-4bad-beef-0123456789ab';
  t.is(
    format(`2020/01/01 00:00:01.5 index -1 at 0xc0ff of 10.0.0.2:80 for ${id}\nafter 3.1µs (wal2.rs:7:12)`),
    'protocol: signal 6 (db): # index # at # of # for # after # (wal2.rs:7)',
  );
});

test('long causes that differ only at their ends stay different', (t) => {
  const [one = '', other] = ['login', 'payment'].map((end) => format('word '.repeat(500) + end));
  t.not(one, other);
  t.true(one.length < 400);
});

test('all broken connections are one cause, which hides no other', (t) => {
  t.is(format('read ECONNRESET (a.js:1)'), format('socket hang up (b.js:2)'));
  t.not(format('connection refused', 'no term'), format('connection refused', 'no log'));
  t.regex(format('terminating due to uncaught exception'), /uncaught exception$/);
});

test('the values of a workload are masked, and English words of their length are not', (t) => {
  const stream = openStream(1, 'values');
  const values = Array.from({ length: 20_000 }, (_, turn) => drawRandomValue(stream, 1, turn, 0));
  t.true(values.filter((value) => maskVaryingWords(`k1="${value}"`) !== '#="#"').length < 20);
  const words = 'authentication initialization acknowledgment reconstruction unsynchronized asynchronously';
  t.is(maskVaryingWords(words), words);
  t.regex(format('no table productreviews'), /productreviews$/);
});
