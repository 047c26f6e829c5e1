import { readdirSync } from 'node:fs';
import test from 'ava';
import { LogFileEngine } from '../../../../src/cluster/server/storage/log-files.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { createPut } from './create-put.ts';
import { readLog } from './read-log.ts';

test('a node that starts again and again keeps few files, and all that it stored', async (t) => {
  const folder = temporaryFolder(t);
  for (let index = 0; index < 20; index += 1) {
    const engine = new LogFileEngine(folder);
    const { entries, nextIndex, corruptCount } = await readLog(engine);
    const held = new Map(
      entries.flatMap((entry) => ('record' in entry ? [[entry.record.key, entry.record.value]] : [])),
    );
    const last = Array.from({ length: Math.min(7, index) }, (_, back) => createPut(index - 1 - back));
    for (const put of last) if ('record' in put) t.is(held.get(put.record.key), put.record.value);
    t.is(nextIndex, index);
    t.is(corruptCount, 0);
    await engine.write(nextIndex, [createPut(index)]);
    await engine.close();
  }
  t.true(readdirSync(folder).length < 19, `${readdirSync(folder).length} files`);
});
