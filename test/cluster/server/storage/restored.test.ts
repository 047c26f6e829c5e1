import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { DataFolder } from '../../../../src/cluster/server/storage/folder.ts';
import {
  type InitialValue,
  readStoppedNodes,
  restoreFolder,
} from '../../../../src/cluster/server/storage/offline.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';

async function* values(count: number, isCut = false): AsyncGenerator<InitialValue> {
  for (let index = 0; index < count; index += 1) yield { key: `k${index}`, value: '"old"' };
  if (isCut) throw new Error('interrupted');
}

test('a folder from a backup does not replace newer values of a running cluster', async (t) => {
  const data = temporaryFolder(t);
  await restoreFolder(data, 'orrery', undefined, values(3));
  const running = await openLoneServer(t);
  t.is((await send('PUT', `http://${running.address}/kv/k1`, '{"value":"new"}')).status, 200);
  const restored = await openLoneServer(t, { data, replicas: undefined, join: [running.address] });
  const ready = await until('a reason', async () => {
    const { status, body } = await send('GET', `http://${restored.address}/ready`);
    return status === 503 && /belongs to another one/.test(body) ? body : undefined;
  });
  t.regex(ready, /belongs to another one/);
  t.regex((await send('GET', `http://${running.address}/kv/k1`)).body, /"new"/);
  t.is((await send('GET', `http://${running.address}/kv/k2`)).status, 404);
});

test('a folder from a backup begins a cluster, with the replication factor that is given', async (t) => {
  const data = temporaryFolder(t);
  await restoreFolder(data, 'orrery', undefined, values(3));
  const { address } = await openLoneServer(t, { data, replicas: 2 });
  const { body } = await until('a value', async () => {
    const answer = await send('GET', `http://${address}/status`);
    return answer.status === 200 && /"status":"ready"/.test(answer.body) ? answer : undefined;
  });
  t.regex(body, /"replica_count":2/);
  t.regex((await send('GET', `http://${address}/kv/k2?level=one`)).body, /"old"/);
});

test('a folder with a part of a backup is refused, and the same restore begins anew', async (t) => {
  const data = temporaryFolder(t);
  await t.throwsAsync(restoreFolder(data, 'orrery', undefined, values(2_500, true)));
  const options = { path: data, storage: undefined, cluster: 'orrery', node: undefined, replicas: undefined };
  await t.throwsAsync(DataFolder.open(options), { message: /restore was interrupted/ });
  await t.throwsAsync(readStoppedNodes(data), { message: /restore was interrupted/ });
  await restoreFolder(data, 'orrery', undefined, values(2_600));
  t.is((await readStoppedNodes(data)).records.from('').toArray().length, 2_600);
  await t.throwsAsync(restoreFolder(data, 'orrery', undefined, values(1)), {
    message: /already belongs/,
  });
});

test('a repeated restore keeps the files that it has not written, also under the name of another storage', async (t) => {
  const data = temporaryFolder(t);
  const names = ['backup.ndjson', 'data.json', 'old/0.log1'];
  mkdirSync(join(data, 'old'));
  for (const name of names) writeFileSync(join(data, name), name);
  await t.throwsAsync(restoreFolder(data, 'orrery', 'log', values(1_500, true)), { message: /interrupted/ });
  await t.throwsAsync(restoreFolder(data, 'orrery', 'json', values(1)), { message: /holds data.json, but/ });
  await restoreFolder(data, 'orrery', 'log', values(3));
  t.is((await readStoppedNodes(data)).records.from('').toArray().length, 3);
  for (const name of names) t.is(readFileSync(join(data, name), 'utf8'), name);
});

test('a second restore deletes nothing of one that is running', async (t) => {
  const data = temporaryFolder(t);
  async function* disturbed(): AsyncGenerator<InitialValue> {
    yield* values(1_500);
    await t.throwsAsync(restoreFolder(data, 'orrery', 'log', values(1)), { message: /is in use/ });
  }
  await restoreFolder(data, 'orrery', 'log', disturbed());
  t.is((await readStoppedNodes(data)).records.from('').toArray().length, 1_500);
});

test("a user's file that is called lock is not taken for a stale lock", async (t) => {
  const data = temporaryFolder(t);
  writeFileSync(join(data, 'lock'), 'notes');
  await t.throwsAsync(restoreFolder(data, 'orrery', 'log', values(1)), { message: /not a lock of Orrery/ });
  t.is(readFileSync(join(data, 'lock'), 'utf8'), 'notes');
});
