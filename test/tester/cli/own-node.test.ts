import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder, testcases } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

test('an own node gets its logs in a scenario with final reads', async (t) => {
  const folder = temporaryFolder(t);
  const workload = { kind: 'registers', operations: 4 };
  const scenario = { title: 'a', profile: 'classic', cluster: { nodes: 3 }, workload, recovery: 200 };
  writeFileSync(join(folder, 'a.json'), JSON.stringify(scenario));
  const node = join(testcases, 'reference-node/reference-node.ts');
  const { status, stdout } = await follow(['a.json', '--protocol', node], folder);
  t.is(status, 0, stdout);
  t.true(existsSync(join(folder, 'dbg.log')));
});
