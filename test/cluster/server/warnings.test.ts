import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { createRecordingLog, openLoneServer } from './lone-server.ts';
import { Running } from './running.ts';

test.serial('peers ignore https_proxy and http_proxy, and name a grpc_proxy that fails', async (t) => {
  const proxy = createServer().listen(0, '127.0.0.1');
  proxy.on('connect', (_, socket) => socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\n\r\n'));
  await once(proxy, 'listening');
  t.teardown(() => void proxy.close());
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const { address } = await openLoneServer(t);
  for (const [environment, text] of [
    [{ grpc_proxy: url }, 'the proxy in grpc_proxy does not connect'],
    [{ https_proxy: url, http_proxy: url }, 'the node is up'],
  ] as const) {
    const node = new Running(['serve', '--listen', '127.0.0.1:0', '--join', address], environment);
    await t.notThrowsAsync(node.says(text).finally(() => node.stop('SIGKILL')));
  }
});

test.serial('an owner that returns after a forced removal logs how many records it discards', async (t) => {
  const { address, node } = await openLoneServer(t, { replicas: 2 });
  const settings = { data: temporaryFolder(t), node: 2, replicas: 2, join: [address] };
  const removed = await openLoneServer(t, settings);
  await until('two owners', async () => removed.node.core?.epoch?.owners.length === 2 || undefined);
  for (const key of ['a', 'b', 'c']) await send('PUT', `http://${address}/kv/${key}`, '{"value":1}');
  await removed.close();
  await until('its absence', async () => node.unreachableOwners[0]);
  t.is(await new Running(['remove-node', '2', '--dead', '--force', '--at', address]).ended, 0);
  const log = createRecordingLog();
  const { close } = await openLoneServer(t, settings, log);
  t.regex(
    await until('the warning', async () => log.lines.find((line) => /discards/.test(line))),
    /"records":3/,
  );
  await close();
});
