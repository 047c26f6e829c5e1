import { once } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import test from 'ava';
import { openLinkedCluster } from './linked-cluster.ts';

test('replicas report large values at every level, and a read that has begun outlasts SIGTERM', async (t) => {
  const { succeed, nodes, address, network, close } = await openLinkedCluster();
  t.teardown(close);
  const values = Object.entries({ z: 600_000, y: 1, x: 600_000, w: 20_000, v: 600_000 }).map(
    ([key, length]) => [key, { found: true, value: key.repeat(length) }] as const,
  );
  for (const [key, { value }] of values) await succeed('PUT', `/kv/${key}`, value);
  const path = `/kv?timeout_ms=20000&key=${values.map(([key]) => key).join('&key=')}`;
  const expected = JSON.stringify({ results: Object.fromEntries(values) });
  for (const level of ['quorum', 'linearizable', 'cas', 'one'])
    t.true((await succeed('GET', `${path}&level=${level}`)) === expected, level);

  network.delayMs = 40;
  const [response] = await once(get(`http://${address(0)}${path}`, { agent: false }), 'response');
  const status = nodes[0]?.stop('SIGTERM');
  t.true((await text(response)) === expected);
  t.is(await status, 0);
});
