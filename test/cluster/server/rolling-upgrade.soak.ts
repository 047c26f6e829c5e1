import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { STORAGES } from '../../../src/cluster/server/storage/engine.ts';
import { application } from '../../cli/application.ts';
import { buildReleased, RELEASED_VERSION } from '../../cli/build-released.ts';
import { until } from '../../until.ts';
import { HOUR_MS, writeExpiringState } from './expiring-state.ts';
import { openShippedCluster, type ShippedCluster, THREE } from './shipped-cluster.ts';

const QUERIES = ['level=quorum', 'level=linearizable', 'level=cas', `ttl_ms=${HOUR_MS}`];

/** Writes at each node. Each key is written once, so that no later write hides a loss, and every fifth is deleted. */
function startLoad(t: ExecutionContext, { sendTo }: ShippedCluster) {
  const expected = new Map<string, number | undefined>();
  const committed: string[] = [];
  const counts = THREE.map(() => 0);
  let isOver = false;
  const writers = THREE.map(async (index) => {
    const succeeds = async (method: string, path: string, body?: object) =>
      (await sendTo(index, method, path, JSON.stringify(body))).status === 200;
    for (let value = 0; !isOver; value += 1) {
      await sleep(10);
      const key = `${index}-${value}`;
      if (!(await succeeds('PUT', `/kv/${key}?${QUERIES[value % QUERIES.length]}`, { value }))) continue;
      if (value % 5 > 0) expected.set(key, value);
      else if (await succeeds('DELETE', `/kv/${key}`)) expected.set(key, undefined);
      if (value % 7 === 0 && (await succeeds('POST', '/txn', { put: [{ key, value }] }))) committed.push(key);
      counts[index] = (counts[index] ?? 0) + 1;
    }
  });
  const stop = () => {
    isOver = true;
    return Promise.all(writers);
  };
  t.teardown(stop);
  const waitForWrites = () => {
    counts.fill(0);
    return until('writes at each node', async () => counts.every((count) => count >= 30) || undefined);
  };
  return { expected, committed, stop, waitForWrites };
}

const UPGRADES = [
  ...STORAGES.map((storage) => ({ storage, hasTls: false, token: '' })),
  // With a token, only the old node of a mixed pair can open their stream.
  ...[false, true].map((hasTls) => ({ storage: 'log', hasTls, token: 'secret' })),
];

for (const { storage, hasTls, token } of UPGRADES)
  test.serial(
    `${storage}${token && ' with a token'}${hasTls ? ' and TLS' : ''}: an upgrade from ${RELEASED_VERSION} under load, its rollback and a second upgrade lose nothing`,
    async (t) => {
      const released = buildReleased();
      const cluster = await openShippedCluster(t, ['--storage', storage], { hasTls, token });
      await cluster.startAll(released);
      const { members } = await cluster.getJson(0, '/ring');
      const state = await writeExpiringState(t, cluster, 'old');
      const load = startLoad(t, cluster);
      const checkWrites = async () => {
        const [expected, committed] = [[...load.expected], [...load.committed]];
        for (const index of THREE) {
          const found = await cluster.listValues(index);
          t.deepEqual(
            expected.filter(([key, value]) => found.get(key) !== value),
            [],
          );
        }
        for (const key of committed) t.like(await cluster.call(0, 'GET', `/txn/kv/${key}`), { status: 200 });
        await state.checkAll();
      };
      await load.waitForWrites();
      for (const program of [application, released, application]) {
        for (const index of THREE) {
          await cluster.restart(index, program);
          await load.waitForWrites();
        }
        await checkWrites();
      }
      await load.stop();
      await cluster.stopAll();
      await cluster.startAll();
      await checkWrites();
      t.like(await cluster.getJson(0, '/ring'), { members });
      t.log(`${load.expected.size} acknowledged writes, ${load.committed.length} transactions`);
    },
  );
