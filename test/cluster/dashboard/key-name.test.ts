import test from 'ava';
import { formatKeyName } from '../../../src/cluster/dashboard/key-name.ts';

test('a key is quoted only if it could be mistaken for another', (t) => {
  for (const key of ['a', 'a b', 'é/ü', 'a"b']) t.is(formatKeyName(key), key);
  t.deepEqual([' a', 'a ', 'a  b', 'a\u00a0b', 'a\u200b', 'a\nb', '"a "'].map(formatKeyName), [
    '" a"',
    '"a "',
    '"a \\u0020b"',
    '"a\\u00a0b"',
    '"a\\u200b"',
    '"a\\nb"',
    '"\\"a \\""',
  ]);
});
