import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import test from 'ava';
import { escapeControls } from '../../../../src/cluster/cli/client/escaped-output.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';
import { freePorts } from '../../../free-ports.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';
import { Running } from '../running.ts';

test.serial('store lock holds the lock until the children of its command have ended', async (t) => {
  const { address } = await openLoneServer(t);
  const stop = join(temporaryFolder(t), 'stop');
  const script = `(trap "" TERM; echo started; for i in $(seq 600); do [ -e ${stop} ] || sleep 0.1; done) & wait`;
  const job = new Running(['store', 'lock', 'job', '--at', address, '--', 'sh', '-c', script]);
  const getStatus = async () => (await send('GET', `http://${address}/locks/job`)).status;
  await job.says('started');
  void job.stop('SIGTERM');
  await job.says('holding the lock');
  t.is(await getStatus(), 200);
  writeFileSync(stop, '');
  t.is(await job.ended, 143);
  t.is(await getStatus(), 404);
});

test.serial('restore, delete and lock exit as put does when the fate of a write is unknown', async (t) => {
  const folder = temporaryFolder(t);
  const { address } = await openLoneServer(t);
  await send('PUT', `http://${address}/kv/a`, '{"value":1}');
  await follow(['store', 'snapshot', 'saved', '--at', address], folder);
  let replies: (readonly [status: number, body: object])[] = [];
  const server = createServer(({ method }, response) => {
    const [status, body] = (method === 'GET' ? undefined : replies.shift()) ?? [
      403,
      { title: 'No', detail: 'no' },
    ];
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.teardown(() => void server.close());
  const run = async (first: (typeof replies)[number], command: string, ...args: string[]) => {
    replies = [first];
    const at = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    return (await follow(['store', command, '--at', at, ...args], folder)).status;
  };
  const unknown = [503, { outcome: 'unknown' }] as const;
  t.is(await run(unknown, 'put', 'a', '1'), 2);
  t.is(await run(unknown, 'restore', 'saved'), 2);
  t.is(await run(unknown, 'lock', 'job', '--', 'true'), 2);
  t.is(await run([200, { deleted: 1, cursor: 'a' }], 'delete', '--prefix', 'a'), 2);
});

test('control characters are escaped so that JSON keeps its meaning', (t) => {
  const text = 'ü\u001b[45m\u009b\u202e\r';
  t.is(escapeControls(text), 'ü\\u001b[45m\\u009b\\u202e\\u000d');
  t.is(JSON.parse(escapeControls(JSON.stringify(text))), text);
});

test.serial('nodes that scan found one cluster without the first address, once all are there', async (t) => {
  const port = await freePorts(6);
  const start = (first: number, offset: number, expectNodes: number) =>
    openLoneServer(t, {
      listen: `127.0.0.1:${first + offset}`,
      scan: `127.0.0.1:${first}-${first + 2}`,
      expectNodes,
    });
  const tooFew = [await start(port + 3, 1, 3), await start(port + 3, 2, 3)];
  for (const { node } of [await start(port, 1, 2), await start(port, 2, 2)])
    await until('two owners', async () => node.runtime?.epoch?.owners.length === 2 || undefined);
  for (const { node } of tooFew)
    t.regex(node.unreadyReason ?? '', /founded once 3 nodes have found each other/);
});
