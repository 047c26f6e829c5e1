import test from 'ava';
import { formatCount, formatRanges, joinWithAnd } from '../../../src/base/lib/words.ts';
import { formatTable } from '../../../src/runner/report/terminal/table.ts';

test('columns are as wide as their widest cell without colours, and no line ends in spaces', (t) => {
  const red = (text: string) => `<${text}>`;
  t.deepEqual(
    formatTable([
      [{ text: '✓' }, { text: '3', right: true }, { text: 'create', paint: red }, { text: 'seen' }],
      [{ text: '–' }, { text: '10', right: true }, { text: 'x', paint: red }, { text: '' }],
    ]),
    ['✓   3  <create>  seen', '–  10  <x>'],
  );
});

test('nouns agree with their number', (t) => {
  t.deepEqual(
    [0, 1, 2].map((n) => formatCount(n, 'key')),
    ['0 keys', '1 key', '2 keys'],
  );
  t.deepEqual([[], ['a'], ['a', 'b'], ['a', 'b', 'c']].map(joinWithAnd), ['', 'a', 'a and b', 'a, b and c']);
  t.deepEqual([[3], [2, 1], [5, 3, 4, 1], [1, 2, 3, 7, 8]].map(formatRanges), [
    '3',
    '1 and 2',
    '1 and 3–5',
    '1–3, 7 and 8',
  ]);
});
