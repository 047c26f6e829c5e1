import { existsSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { replayFlight } from '../../../../src/cluster/server/flight/replay-flight.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { send } from '../clients.ts';
import { createRecordingLog, openLoneServer } from '../lone-server.ts';

const BODY = JSON.stringify({ value: 'x'.repeat(500_000) });

/** Leaves a log of 3.5 MB, in which keys are overwritten and deleted. */
async function createFolder(t: ExecutionContext): Promise<{ data: string; flight: string }> {
  const folder = temporaryFolder(t);
  const data = join(folder, 'n1');
  const { address, close } = await openLoneServer(t, { data });
  for (const key of 'abcabde') t.is((await send('PUT', `http://${address}/kv/${key}`, BODY)).status, 200);
  t.is((await send('DELETE', `http://${address}/kv/c`)).status, 200);
  await close();
  return { data, flight: join(folder, 'n1.rec') };
}

test.serial('the replay of a restarted node begins with the same log', async (t) => {
  const files = await createFolder(t);
  const { address, node, close } = await openLoneServer(t, files);
  for (let index = 0; index < 50; index += 1)
    await send('PUT', `http://${address}/kv/k${index}`, '{"value":1}');
  await close();
  const replayed = replayFlight(files.flight);
  t.true(replayed.checkedDigestCount > 0);
  t.is(replayed.inputCountAtMismatch, undefined);
  t.is(replayed.node?.storageSize.keyCount, 55);
  t.is(replayed.node?.storageSize.bytes, node.core?.storageSize.bytes);
});

test.serial('a node whose log exceeds the limit of its flight record warns, and serves', async (t) => {
  const files = await createFolder(t);
  const log = createRecordingLog();
  const { address } = await openLoneServer(t, { ...files, flightMegabytes: 1 }, log);
  t.is((await send('GET', `http://${address}/kv/a`)).status, 200);
  t.regex(log.lines.join('\n'), /^warn nothing is recorded .*exceeds the 1 MB .*raise --flight-megabytes/m);
  t.false(existsSync(files.flight));
});
