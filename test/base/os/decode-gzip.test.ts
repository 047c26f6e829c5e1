import { gzipSync } from 'node:zlib';
import test from 'ava';
import { GzipTextDecoder } from '../../../src/base/os/decode-gzip.ts';

function decode(...chunks: readonly Buffer[]): string {
  const parts: string[] = [];
  const decoder = new GzipTextDecoder((text) => parts.push(text));
  for (const chunk of chunks) decoder.write(chunk);
  decoder.end();
  return parts.join('');
}

test('all members of a gzip file are read, wherever a chunk ends', (t) => {
  const file = Buffer.concat([gzipSync('first\n'), gzipSync('second\n'), Buffer.alloc(4)]);
  for (let cut = 3; cut <= file.length; cut += 1)
    t.is(decode(file.subarray(0, cut), file.subarray(cut)), 'first\nsecond\n');
});

test('a gzip file that is cut off, or has a wrong checksum, is refused', (t) => {
  const file = gzipSync('some text\n');
  const expected = { message: /damaged or cut off/ };
  for (let cut = 3; cut < file.length; cut += 1) {
    t.throws(() => decode(file.subarray(0, cut)), expected);
    t.throws(() => decode(Buffer.concat([file, file.subarray(0, cut)])), expected);
  }
  t.throws(() => decode(file.fill(0, file.length - 8, file.length - 4)), expected);
});

test('a reader can refuse the start of a gzip file before the rest is unpacked', (t) => {
  const decoder = new GzipTextDecoder((text) => {
    throw new Error(`refused ${text.length} characters`);
  });
  t.throws(() => decoder.write(gzipSync('no history\n'.repeat(100_000))), {
    message: 'refused 65536 characters',
  });
});
