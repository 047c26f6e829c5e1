import { join } from 'node:path';
import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { DataFolder } from '../../../../src/cluster/server/storage/folder.ts';
import { readStoppedNodes } from '../../../../src/cluster/server/storage/offline.ts';
import { EVICTION_SLICE, type LogEntry } from '../../../../src/store/node/log-entry.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { epochOf } from '../../../store/node/ownership/epochs.ts';
import { recordAt } from '../../../store/node/replication/records.ts';

const put = (name: string, counter: number): LogEntry => ({
  kind: 'put',
  record: recordAt(counter, 'v', key(name)),
});

test('a backup of stopped nodes leaves out a value whose newer write they may have evicted', async (t) => {
  const cluster = temporaryFolder(t);
  const eviction: LogEntry = { kind: 'purge', slice: EVICTION_SLICE, floor: recordAt(5).version, keys: [] };
  const logs = [
    [put('hot', 1), eviction],
    [put('hot', 1), eviction, put('fresh', 9)],
    [put('overwritten', 2)],
  ];
  for (const [index, entries] of logs.entries()) {
    const path = join(cluster, `n${index + 1}`);
    const folder = await DataFolder.open({
      path,
      storage: undefined,
      cluster: 'orrery',
      node: index + 1,
      replicas: 3,
    });
    await folder.engine.recover();
    await folder.engine.write(0, [{ kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: false }, ...entries]);
    await folder.engine.close();
    folder.release();
  }
  const { records } = await readStoppedNodes(cluster);
  t.deepEqual(
    Array.from(records.from(''), (record) => record.key),
    ['fresh', 'hot'],
  );
});
