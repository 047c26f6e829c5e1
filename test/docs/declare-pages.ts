import test from 'ava';
import { temporaryFolder } from '../cli/application.ts';
import { followPage, needsPorts } from './follow-page.ts';
import { pages, readPage } from './pages.ts';
import { Reader } from './reader.ts';

/** Each group has a test file, so that the groups can run side by side. */
type Group = 'stores' | 'guides' | 'others';

const STORE_GUIDES = ['docs/guide/your-cluster.md', 'docs/guide/embedded.md'];

function findGroup(path: string): Group {
  if (STORE_GUIDES.includes(path)) return 'stores';
  return path.startsWith('docs/guide/') ? 'guides' : 'others';
}

/** Pages that run a cluster are followed in test/cluster/server. */
export function declarePages(group: Group): void {
  for (const path of pages.filter((one) => findGroup(one) === group && !needsPorts(readPage(one))))
    test(`whoever follows ${path} sees what it shows`, async (t) => {
      const page = readPage(path);
      const reader = new Reader(temporaryFolder(t));
      t.is(await followPage(page, reader), page, "'make docs' puts outputs right");
    });
}
