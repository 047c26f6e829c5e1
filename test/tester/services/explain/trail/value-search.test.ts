import test from 'ava';
import { must } from '../../../../../src/base/lib/assert.ts';
import {
  createElementPattern,
  PieceSearch,
} from '../../../../../src/tester/services/explain/trail/value-search.ts';
import { createPattern } from '../../../../../src/tester/services/traffic/value-pattern.ts';

const VALUE = 'qzwoxnecrvtbyo';
const search = (value: string) => new PieceSearch(must(createPattern(value), 'a pattern'));

test('a value is found once in each encoding, at each alignment, wherever its bytes are split', (t) => {
  for (const encoding of ['latin1', 'hex', 'base64', 'base64url'] as const)
    for (const prefix of ['', 'A', 'AB']) {
      const text = Buffer.from(`${prefix}${VALUE}!!`).toString(encoding);
      for (let cut = 0; cut <= text.length; cut += 1) {
        const pieces = search(VALUE);
        t.is([text.slice(0, cut), text.slice(cut), 'more'].filter((piece) => pieces.add(piece)).length, 1);
      }
    }
});

test('two halves that are apart in a file are no value', (t) => {
  const pieces = search(VALUE);
  t.is(pieces.add(VALUE.slice(0, 7), 0) ?? pieces.add(VALUE.slice(7), 100), undefined);
});

test('a numbered value is not found in a longer one, and a common value is not followed', (t) => {
  t.deepEqual(search('c1.5').add('c1.52 c1.5.1 c1x5 "c1.5"'), { start: 19, end: 23 });
  t.is(createPattern('17'), undefined);
});

test('an element is found only as a whole number after its key', (t) => {
  const isFound = (text: string) => createElementPattern('k0', '1').test(text);
  const found = ['k0\r\n$1\r\n1\r\n', '{"key":"k0","value":1}', 'k0=[7, 1]'];
  const others = ['k0\r\n$1\r\n7\r\n', 'GET /k0 HTTP/1.1', 'k0=[17,21]', 'k01', 'k0.1 5', 'k0 5\nk2 1'];
  t.deepEqual([...found, ...others].filter(isFound), found);
});
