import test from 'ava';
import { pages, readPage } from './pages.ts';
import { withTables } from './tables.ts';

for (const path of pages) {
  test(`${path} has the tables that the code prints`, (t) => {
    const page = readPage(path);
    t.is(withTables(page), page, "'make docs' puts them right");
  });
}
