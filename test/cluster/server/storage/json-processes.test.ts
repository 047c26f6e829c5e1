import test from 'ava';
import { key, nodeId } from '../../../../src/base/model/ids.ts';
import { JsonFileEngine } from '../../../../src/cluster/server/storage/json-file.ts';
import { toProcessEntry } from '../../../../src/store/node/identity/process-entry.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { readLog } from './read-log.ts';

test('a JSON file keeps the starts that have stored nothing, once each and at its end', async (t) => {
  const folder = temporaryFolder(t);
  const [first, second] = [
    toProcessEntry(nodeId(1), { incarnation: 1, nonce: 7 }),
    toProcessEntry(nodeId(1), { incarnation: 2, nonce: 8 }),
  ];
  const put = {
    kind: 'put',
    record: { key: key('a'), value: '1', version: { counter: 3, writer: nodeId(1), incarnation: 1 } },
  } as const;
  const engine = new JsonFileEngine(folder);
  await engine.write(0, [first, put]);
  await engine.write(2, [second]);
  await engine.write(2, [second]);
  const { entries } = await readLog(new JsonFileEngine(folder));
  t.deepEqual(entries, [first, put, { kind: 'counter', counter: 3 }, second]);
});
