import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { Client } from '../../../../src/cluster/client/client.ts';
import { LagMeter } from '../../../../src/cluster/server/runtime/lag-meter.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { until } from '../../../until.ts';
import { send } from '../clients.ts';
import { openLoneServer } from '../lone-server.ts';

const TOMBSTONE_LIFE_MS = 2_000;

test.serial(
  'a watch that lags behind a purge ends with 410, also after a restart, and another goes on',
  async (t) => {
    const drill = JSON.stringify({
      settings: { hintLifeTicks: TOMBSTONE_LIFE_MS, antiEntropyIntervalTicks: 50 },
    });
    const settings = { drill, maxClockSkewSeconds: 0, data: temporaryFolder(t) };
    const { address, node, close } = await openLoneServer(t, settings);
    const client = new Client({ nodes: [address], timeoutMs: 60_000 });
    t.teardown(() => client.close());
    // More than the buffers of a connection hold.
    for (let index = 0; index < 24; index += 1) await client.put(`large/${index}`, 'x'.repeat(1e6));
    let value = 0;
    await client.put('small', value);
    const positions: string[] = [];
    const onReached = (position: string) => void positions.push(position);
    const [quick, slow] = [client.watch({ key: 'small' }, { onReached }), client.watch({ prefix: 'large/' })];
    await quick.next();
    await slow.next();
    const writeAndRead = async (): Promise<void> => {
      value += 1;
      await client.put('small', value);
      while ((await quick.next()).value?.value !== value);
    };
    await client.delete('large/23');
    await until('the end of a watch', async () => {
      await writeAndRead();
      return node.watchers.count < 2 || undefined;
    });
    await t.throwsAsync(Array.fromAsync(slow), { name: 'WatchRefusedError', message: /may be forgotten/ });
    await t.notThrowsAsync(writeAndRead());

    await close();
    const restarted = await openLoneServer(t, settings);
    await until('readiness', async () => restarted.node.unreadyReason === undefined || undefined);
    const resume = async (position = '') =>
      (await send('HEAD', `http://${restarted.address}/watch?key=small&after=${position}`)).status;
    t.deepEqual([await resume(positions[0]), await resume(positions.at(-1))], [410, 200]);
  },
);

test('a position has passed a mark only if it has at every member, in the same incarnation', async (t) => {
  const createPosition = (upTo: number, incarnation = 1) => [
    { member: nodeId(1), incarnation: 1, upTo: 7 },
    { member: nodeId(2), incarnation, upTo },
  ];
  const meter = new LagMeter(1);
  for (const upTo of [10, 20]) {
    await sleep(1);
    meter.update({
      watch: (_, notify) => {
        notify({ kind: 'reached', position: createPosition(upTo) });
        return requestId(upTo);
      },
      unwatch: () => {},
    });
  }
  const findTime = (upTo: number, incarnation?: number) => meter.findTime(createPosition(upTo, incarnation));
  t.deepEqual([findTime(9), findTime(30, 2), findTime(19)], [-Infinity, -Infinity, findTime(10)]);
  t.true(findTime(9) < findTime(10) && findTime(10) < findTime(20));
});
