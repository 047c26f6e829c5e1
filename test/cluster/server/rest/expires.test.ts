import test from 'ava';
import { Client } from '../../../../src/cluster/client/client.ts';
import { openLoneServer } from '../lone-server.ts';

const HOUR_MS = 3_600_000;

test.serial('a read returns when the value expires, and a write with its ETag extends that', async (t) => {
  const { address } = await openLoneServer(t);
  const client = new Client({ nodes: [address], timeoutMs: 60_000 });
  t.teardown(() => client.close());
  const begun = Date.now();
  await client.create('lock', 'mine', { ttlMs: HOUR_MS });
  for (const level of ['one', 'quorum', 'linearizable', 'cas'] as const) {
    const { expires = 0 } = await client.get('lock', { level });
    t.true(Math.abs(expires - begun - HOUR_MS) < HOUR_MS / 2, `${level}: ${expires}`);
  }
  const { etag = '' } = await client.get('lock');
  t.is((await client.put('lock', 'mine', { etag, ttlMs: 3 * HOUR_MS })).status, 200);
  t.true(((await client.get('lock')).expires ?? 0) > begun + 2 * HOUR_MS);
  t.is((await client.put('lock', 'yours', { etag: '"other"', ttlMs: 1 })).status, 412);
  await client.put('lock', 'for good', { etag });
  t.is((await client.get('lock')).expires, undefined);
});
