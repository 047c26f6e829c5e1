import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

test('a copied example runs with the programs of its services', async (t) => {
  const folder = temporaryFolder(t);
  const name = 'services/a-retry-with-a-key-charges-once.yaml';
  const copied = await follow(['examples', name, '--copy', '.'], folder);
  t.true(copied.stdout.includes('services/bank.js'));
  t.is((await follow([`./${name}`, '--quiet'], folder)).status, 0);
});
