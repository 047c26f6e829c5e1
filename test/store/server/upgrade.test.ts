import { join } from 'node:path';
import test from 'ava';
import { application, temporaryFolder } from '../../cli/application.ts';
import { Load, send } from './clients.ts';
import { freePorts, Running, until } from './running.ts';
import { unpackReleased } from './unpack-released.ts';

const SIZE = 3;
const CLIENTS = 4;

test('a cluster of 0.1.0 is upgraded node by node under load, without a failed request at a new node or a lost write', async (t) => {
  const folder = temporaryFolder(t);
  const released = unpackReleased(folder, '0.1.0');
  const port = await freePorts(SIZE);
  const nodes = Array.from({ length: SIZE }, (_, index) => `127.0.0.1:${port + index}`);
  const running: Running[] = [];

  const serve = async (index: number, program: string): Promise<void> => {
    const address = nodes[index] ?? '';
    const join_ = nodes.filter((node) => node !== address).join();
    const args = ['serve', '--listen', address, '--data', join(folder, `n${index + 1}`)];
    const entering = index === 0 && running.length === 0 ? ['--replicas', '3'] : ['--join', join_];
    const node = new Running([...args, '--operation-timeout-ms', '5000', ...entering], {}, program);
    running[index] = node;
    t.teardown(() => node.stop('SIGKILL'));
    await node.says('listening');
  };
  const isWhole = async (node: string): Promise<boolean> => {
    const ready = await send('GET', `http://${node}/ready`);
    const { body } = await send('GET', `http://${node}/nodes`);
    return ready.status === 200 && body.split('"alive"').length - 1 === SIZE;
  };
  const whole = () =>
    until('the whole cluster', async () =>
      (await Promise.all(nodes.map(isWhole))).every(Boolean) ? true : undefined,
    );

  for (let index = 0; index < SIZE; index += 1) await serve(index, released);
  await whole();
  const load = new Load(nodes, CLIENTS, 'upgraded');
  t.teardown(() => load.stop());
  /** Addresses of nodes that run the current version. */
  const renewed = new Set<string>();
  for (const [index, node] of nodes.entries()) {
    load.excuse(node);
    t.is(await running[index]?.stop(), 0);
    await serve(index, application);
    await whole();
    load.endExcuse(node);
    renewed.add(node);
    // Requests that began while the node was down may depend on the next one.
    const begun = load.requests + CLIENTS;
    await until('the requests under way', async () => (load.requests > begun ? true : undefined));
    // A coordinator of 0.1.0 may wait in vain for a replica that has just restarted, whatever the version of
    // the replica.
    const failures = load.failures
      .splice(0)
      .filter((failure) => [...renewed].some((address) => failure.includes(address)));
    t.deepEqual(failures, [], running.map(({ output }) => output).join('\n'));
  }
  await load.stop();
  t.true(load.acknowledged.size > 0);
  for (const [key, value] of load.acknowledged) {
    const { status, body } = await send('GET', `http://${nodes[0]}/kv/${key}?level=quorum`);
    t.is(status, 200, key);
    t.true((JSON.parse(body) as { readonly value: number }).value >= value, `${key}: ${body}, not ${value}`);
  }
});
