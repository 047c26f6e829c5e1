import test from 'ava';
import { pages, readPage } from './pages.ts';

/** Counts as `wc -w` does, so examples and the bars of tables are included. */
function countWords(path: string): number {
  return readPage(path).match(/\S+/g)?.length ?? 0;
}

test('the guide has at most 12 000 words', (t) => {
  const guide = pages.filter((path) => path.startsWith('docs/guide/'));
  const total = guide.reduce((sum, path) => sum + countWords(path), 0);
  t.true(total > 0 && total <= 12_000, `${total} words: move fields, options and limits to docs/reference`);
});

test('no page outside of the reference has more than 3 000 words', (t) => {
  t.deepEqual(
    pages.filter((path) => !path.startsWith('docs/reference/') && countWords(path) > 3_000),
    [],
  );
});

test('the README has at most 120 lines', (t) => {
  t.true(readPage('README.md').trimEnd().split('\n').length <= 120);
});
