import { readdirSync } from 'node:fs';
import test from 'ava';
import { openEngine } from '../../../../src/cluster/server/storage/engines.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { createPut } from './create-put.ts';
import { foldEntries } from './engines.ts';

const SMALL = 12_000;

for (const storage of ['log', 'lmdb'] as const)
  test(`${storage}: after many writes of the same keys, a start reads the last values and compacts the log`, async (t) => {
    const folder = temporaryFolder(t);
    const engine = await openEngine(storage, folder);
    await engine.recover();
    const large = JSON.stringify('x'.repeat(3_000_000));
    const entries = Array.from({ length: SMALL }, (_, index) => createPut(index));
    await engine.write(0, entries);
    for (let index = SMALL; index < SMALL + 8; index += 1) {
      await engine.write(index, [createPut(index, large)]);
      entries.push(createPut(index, large));
    }
    await engine.close();
    for (const _ of ['long', 'short']) {
      const again = await openEngine(storage, folder);
      const found = await again.recover();
      await again.close();
      t.true(found.entries.length < 20);
      t.deepEqual([found.nextIndex, found.corruptCount], [SMALL + 8, 0]);
      t.deepEqual(foldEntries(found.entries), foldEntries(entries));
    }
    if (storage === 'log')
      t.deepEqual(readdirSync(folder).sort(), [`${SMALL + 7}.written`, `${SMALL + 8}.snapshot2`]);
  });
