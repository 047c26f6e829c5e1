import test from 'ava';
import { openEngine } from '../../../../src/cluster/server/storage/engines.ts';
import { restoreFolder } from '../../../../src/cluster/server/storage/offline.ts';
import { sizeOf } from '../../../bench/live/disk-use.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { createPut } from './create-put.ts';
import { foldEntries } from './engines.ts';
import { readLog } from './read-log.ts';

const MEGABYTE = 1_000_000;
const VALUE_BYTES = MEGABYTE / 2;
const BODY = JSON.stringify({ value: 'x'.repeat(VALUE_BYTES) });

for (const keyCount of [1, 60])
  test.serial(
    `${keyCount} large values take less than three times their size and 64 MB, and none once deleted`,
    async (t) => {
      const data = temporaryFolder(t);
      const { address } = await openLoneServer(t, { data });
      const url = (index: number) => `http://${address}/kv/k${index % keyCount}`;
      let mostBytes = 0;
      for (let index = 0; index < 200 + 3 * keyCount; index += 1) {
        t.is((await send('PUT', url(index), BODY)).status, 200);
        mostBytes = Math.max(mostBytes, sizeOf(data));
      }
      t.log(`${Math.round(mostBytes / MEGABYTE)} MB at most`);
      t.true(mostBytes < 3 * keyCount * VALUE_BYTES + 64 * MEGABYTE, `${mostBytes} bytes`);
      for (let index = 0; index < keyCount; index += 1) t.is((await send('DELETE', url(index))).status, 200);
      await until('a small folder', async () => sizeOf(data) < 20 * MEGABYTE || undefined);
    },
  );

for (const storage of ['log', 'lmdb'] as const)
  for (const [name, count, value] of [
    ['few large', 70, BODY],
    ['many small', 60_000, '1'],
  ] as const)
    test.serial(`${storage}: a log of ${name} entries is compacted after the start`, async (t) => {
      const data = temporaryFolder(t);
      await restoreFolder(data, 'orrery', storage, (async function* () {})());
      const engine = await openEngine(storage, data);
      const { nextIndex } = await engine.recover();
      const written = Array.from({ length: count }, (_, index) => createPut(index, value));
      await engine.write(nextIndex, written);
      await engine.close();
      const server = await openLoneServer(t, { data });
      await until('a snapshot', async () => server.node.noteCounts['log-shortened']);
      await server.close();
      const again = await openEngine(storage, data);
      const { entries, corruptCount } = await readLog(again);
      await again.close();
      t.is(corruptCount, 0);
      t.is(entries.filter(({ kind }) => kind === 'put').length, 7);
      t.deepEqual(foldEntries(entries.filter(({ kind }) => kind === 'put')), foldEntries(written));
      if (storage === 'log') t.true(sizeOf(data) < 7 * value.length + 3 * MEGABYTE);
    });
