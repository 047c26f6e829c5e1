import test from 'ava';
import { version } from '../../src/base/os/home.ts';
import { pages, readPage } from './pages.ts';

test('pages install Orrery from the file that make pack makes, since the registry does not have it', (t) => {
  const sources = pages.flatMap(
    (path) => readPage(path).match(/(?<=(npm install|npx) .*)\S*orrery-sim[^\s`]*/g) ?? [],
  );
  t.deepEqual([...new Set(sources)], [`../orrery/orrery-sim-${version}.tgz`]);
});
