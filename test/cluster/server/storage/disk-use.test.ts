import test from 'ava';
import { LogFileEngine } from '../../../../src/cluster/server/storage/log-files.ts';
import { sizeOf } from '../../../bench/live/disk-use.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { createPut } from './create-put.ts';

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

test.serial('a log of few large entries is compacted at the start', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  await engine.write(
    0,
    Array.from({ length: 70 }, (_, index) => createPut(index, BODY)),
  );
  await engine.close();
  for (const start of ['first', 'second']) {
    const { entries, nextIndex, corruptCount } = await new LogFileEngine(folder).recover();
    t.deepEqual(
      [entries.filter(({ kind }) => kind === 'put').length, nextIndex, corruptCount],
      [7, 70, 0],
      start,
    );
    t.true(sizeOf(folder) < 8 * VALUE_BYTES);
  }
});
