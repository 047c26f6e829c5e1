import test from 'ava';
import { SETTING_NAMES } from '../../src/store/simulated/settings-fields.ts';
import { pages, readPage } from './pages.ts';
import { settingsTable } from './tables/scenario-fields.ts';
import { withTables } from './tables.ts';

for (const path of pages) {
  test(`${path} has the tables that the code prints`, (t) => {
    const page = readPage(path);
    t.is(withTables(page), page, "'make docs' puts them right");
  });
}

test('every setting of the store is printed with its defaults', (t) => {
  const rows = [...settingsTable().matchAll(/^\| `(\w+)` \|.* \| (\S[^|]*) \|$/gm)];
  const defaults = Object.fromEntries(rows.map(([, name, value]) => [name, value]));
  t.deepEqual(Object.keys(defaults), SETTING_NAMES);
  t.like(defaults, {
    gossipIntervalTicks: '`25`, lan `500`, classic `1`',
    replicas: '`3`',
    purgeFloor: '`on`',
  });
});
