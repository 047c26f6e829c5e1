/** Fifty clients share one key of a real cluster without options. */
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';

const OPERATION_COUNT = 10_000;
const CLIENT_COUNT = 50;

test.serial('three nodes serve a hot key, also while one of them is down', async (t) => {
  const port = await freePorts(4);
  const data = join(temporaryFolder(t), 'cluster');
  const cluster = new Running(['cluster', '--nodes', '3', '--port', String(port), '--data', data]);
  t.teardown(() => cluster.stop());
  await cluster.says('ready; Ctrl-C');
  await runLoad(t, [port + 1, port + 2, port + 3]);
  t.is((await send('POST', `http://127.0.0.1:${port}/cluster/nodes/3/pause`)).status, 202);
  await runLoad(t, [port + 1, port + 2]);
  await send('POST', `http://127.0.0.1:${port}/cluster/nodes/3/continue`);
});

/** A tenth of the operations are deletions, and a fifth are reads. */
async function runLoad(t: ExecutionContext, ports: readonly number[]) {
  let [sent, unserved] = [0, 0];
  const runClient = async (client: number) => {
    const url = `http://127.0.0.1:${ports[client % ports.length]}/kv/hot`;
    while (sent < OPERATION_COUNT) {
      sent += 1;
      const method = ['DELETE', 'GET', 'GET'][sent % 10] ?? 'PUT';
      const { status } = await send(method, url, method === 'PUT' ? `{"value":${sent}}` : undefined);
      if (status !== 200 && status !== 404) unserved += 1;
    }
  };
  await Promise.all(Array.from({ length: CLIENT_COUNT }, (_, client) => runClient(client)));
  t.log(`${ports.length} nodes: ${unserved} of ${sent} operations failed or are unknown`);
  t.true(unserved <= OPERATION_COUNT / 100);
}
