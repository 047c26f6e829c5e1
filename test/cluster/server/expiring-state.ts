import type { ExecutionContext } from 'ava';
import { until } from '../../until.ts';
import { type ShippedCluster, THREE } from './shipped-cluster.ts';

export const HOUR_MS = 3_600_000;

/** Writes a value, a transaction with its receipt, and a lock, which all expire. Returns the checks that they have not. */
export async function writeExpiringState(t: ExecutionContext, cluster: ShippedCluster, name: string) {
  const transact = (index: number) =>
    cluster.call(
      index,
      'POST',
      '/txn',
      { put: [{ key: name, value: 1, ttl_ms: HOUR_MS }] },
      { 'idempotency-key': `only-once-${name}` },
    );
  const lock = (index: number, holder: string) =>
    cluster.call(
      index,
      'POST',
      `/locks/${name}`,
      { holder, ttl_ms: HOUR_MS, wait_ms: 0 },
      { 'idempotency-key': `lock-of-${holder}` },
    );
  const expires = Date.now() + HOUR_MS;
  await cluster.call(0, 'PUT', `/kv/${name}?ttl_ms=${HOUR_MS}`, { value: 1 });
  const { rev } = (await transact(0)).json;
  t.like(await lock(0, 'first'), { status: 200 });
  /** Checks what a backup has too, and that responses give the expiry in Unix time. */
  const checkValues = async () => {
    for (const index of THREE) {
      const read = await cluster.call(index, 'GET', `/kv/${name}`);
      const cell = await cluster.call(index, 'GET', `/txn/kv/${name}`);
      t.deepEqual([read.json.value, cell.json.value], [1, 1], name);
      for (const time of [Number(read.headers['record-expires']), cell.json.expires])
        t.true(
          Math.abs(time - expires) < HOUR_MS / 10,
          `${name} expires ${time - expires} ms late at node ${index}`,
        );
    }
  };
  const checkAll = async () => {
    await checkValues();
    for (const index of THREE) {
      t.like(await transact(index), { status: 200, json: { rev } });
      t.like(await lock(index, 'second'), { status: 409 });
    }
  };
  return { checkValues, checkAll };
}

export async function waitForClockWarnings({ getJson }: ShippedCluster): Promise<void> {
  for (const index of THREE)
    await until(
      'a warning',
      async () => /system clock/.test((await getJson(index, '/ready')).warning) || undefined,
    );
}
