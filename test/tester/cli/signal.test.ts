import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

test('a run prints a signal among its acts, and a scenario without services refuses it', async (t) => {
  const folder = temporaryFolder(t);
  const faults = (host: string): string => `faults: [{ at: 50, signal: ${host} }]\nend: 100\n`;
  writeFileSync(join(folder, 'shop.js'), '');
  writeFileSync(
    join(folder, 'shop.yaml'),
    `title: shop\nservices: { shop: { file: shop.js } }\n${faults('shop1')}`,
  );
  writeFileSync(join(folder, 'store.yaml'), `title: store\ncluster: { nodes: 3 }\n${faults('n1')}`);
  t.regex((await follow(['shop.yaml'], folder)).stdout, / 50 ms +shop1 gets SIGTERM\n/);
  t.regex(
    (await follow(['store.yaml'], folder)).stderr,
    /only services can receive signals; allowed: crash or restart/,
  );
});
