import test from 'ava';
import { quoteLongNumbers } from '../../../src/base/lib/long-numbers.ts';

const ID = '12345678901234567890';

test('a long number is quoted, but not a short one or digits in a string', (t) => {
  const text = `{"a":"${ID}","b":"\\" ${ID} \\\\","id":${ID},"c":[1.5,-${ID}]}`;
  t.deepEqual(JSON.parse(quoteLongNumbers(text)), { a: ID, b: `" ${ID} \\`, id: ID, c: [1.5, `-${ID}`] });
});

test('a long number is quoted beside a string of 12 MB', (t) => {
  const value = 'twenty-three characters\n'.repeat(500_000);
  const text = `{"value":${JSON.stringify(value)},"id":${ID}}`;
  t.deepEqual(JSON.parse(quoteLongNumbers(text)), { value, id: ID });
});
