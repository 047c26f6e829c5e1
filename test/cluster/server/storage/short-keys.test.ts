import { renameSync, statSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { RESERVED_PREFIX } from '../../../../src/base/model/reserved-keys.ts';
import { listRecordFiles } from '../../../../src/cluster/server/storage/folder-kind.ts';
import { LogFileEngine } from '../../../../src/cluster/server/storage/log-files.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { readLog } from './read-log.ts';

const ENTRIES = ['txn/a', '', RESERVED_PREFIX, 'ÿ'].map(
  (name): LogEntry => ({ kind: 'drop', key: key(RESERVED_PREFIX + name) }),
);

test('a log migrates to format 2 with all its entries, also if that is interrupted', async (t) => {
  const folder = temporaryFolder(t);
  const engine = new LogFileEngine(folder);
  await engine.recover();
  await engine.write(0, ENTRIES.slice(0, 1));
  await engine.writeSnapshot(1, ENTRIES.slice(0, 1));
  await engine.write(1, ENTRIES.slice(1, 2));
  await engine.write(2, ENTRIES.slice(2));
  await engine.close();
  t.deepEqual(listRecordFiles(folder, 'log'), ['1.log2', '1.snapshot2']);

  renameSync(join(folder, '1.snapshot2'), join(folder, '1.snapshot1'));
  const reopened = new LogFileEngine(folder);
  t.deepEqual(await readLog(reopened), { entries: ENTRIES, nextIndex: 4, tornCount: 0, corruptCount: 0 });
  await reopened.writeSnapshot(4, ENTRIES.slice(0, 2));
  t.deepEqual(listRecordFiles(folder, 'log'), ['4.snapshot2']);
  t.true(statSync(join(folder, '4.snapshot2')).size < 50);
});
