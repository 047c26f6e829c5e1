import { setTimeout as sleep } from 'node:timers/promises';
import test, { type ExecutionContext } from 'ava';
import { Client } from '../../../src/cluster/client/client.ts';
import { freePorts } from '../../free-ports.ts';
import { IS_SOAK } from '../../soak.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { Running } from './running.ts';
import { StoreClient } from './store-client.ts';

const [NODES, CLIENTS, LOAD_MS] = IS_SOAK ? [5, 20, 60_000] : [1, 5, 0];
/** Only against hangs. All clients share one thread, which a busy machine slows down most. */
const TIMEOUT_MS = 300_000;
/** V8 takes two bytes for each character of a value with a euro sign. */
const [WIDE, NARROW] = ['€'.padEnd(1_000_000, 'x'), 'x'.repeat(1_000_000)];
const getValue = (index: number): string => (index % 8 === 0 ? WIDE : NARROW);
/** About 30 MB on each node, which is half of what its heap allows. */
const KEYS = Array.from({ length: IS_SOAK ? 50 : 30 }, (_, index) => `page/${index}`);

async function openHalfFullNodes(t: ExecutionContext): Promise<{ addresses: string[]; nodes: Running[] }> {
  const port = await freePorts(NODES);
  const addresses = Array.from({ length: NODES }, (_, index) => `127.0.0.1:${port + index}`);
  const flags = [
    '--storage',
    'memory',
    ...(IS_SOAK ? ['--replicas', '3', '--expect-nodes', `${NODES}`, '--join', addresses.join()] : []),
  ];
  const nodes = addresses.map(
    (address) =>
      new Running(['serve', '--listen', address, ...flags], { NODE_OPTIONS: '--max-old-space-size=128' }),
  );
  t.teardown(() => Promise.all(nodes.map((node) => node.stop('SIGKILL'))));
  const succeed = (method: string, url: string, body?: string) =>
    until(url, async () => (await send(method, url, body)).status === 200 || undefined);
  for (const address of addresses) await succeed('GET', `http://${address}/ready`);
  for (const [index, key] of KEYS.entries())
    await succeed('PUT', `http://${addresses[0]}/kv/${key}`, JSON.stringify({ value: getValue(index) }));
  return { addresses, nodes };
}

async function countValues(entries: AsyncIterable<{ key: string; value: unknown }>): Promise<number> {
  const keys = new Set<string>();
  for await (const { key, value } of entries)
    if (value === getValue(KEYS.indexOf(key)) && keys.add(key).size === KEYS.length) break;
  return keys.size;
}

async function* readAll(client: Client): AsyncIterable<{ key: string; value: unknown }> {
  const { body } = await client.ask('GET', `/kv?key=${[...KEYS, ...Array(600).fill(KEYS[0])].join('&key=')}`);
  const { results } = body as { results: Record<string, { value: unknown }> };
  for (const [key, { value }] of Object.entries(results)) yield { key, value };
}

async function* listByGrpc(address: string): AsyncIterable<{ key: string; value: unknown }> {
  const client = new StoreClient(address);
  const deadline = performance.now() + TIMEOUT_MS;
  try {
    for (let cursor: string | undefined = ''; cursor !== undefined;) {
      const page: { entries?: { key: string; value: string }[]; cursor?: string; status?: string } =
        await client.call('List', { prefix: 'page/', values: true, cursor });
      // The HTTP client repeats such a request by itself.
      if (page.status === 'UNAVAILABLE' && performance.now() < deadline) continue;
      if (page.status !== undefined) throw new Error(JSON.stringify(page));
      for (const { key, value } of page.entries ?? []) yield { key, value: JSON.parse(value) };
      cursor = page.cursor || undefined;
    }
  } finally {
    client.close();
  }
}

test('half-full nodes serve clients that list, read and watch all their large values at once, and small writes', async (t) => {
  const { addresses, nodes } = await openHalfFullNodes(t);
  const endAt = performance.now() + LOAD_MS;
  const runClient = async (index: number): Promise<number[]> => {
    const address = addresses[Math.floor(index / 4) % NODES] ?? '';
    const client = new Client({ nodes: [address], timeoutMs: TIMEOUT_MS });
    t.teardown(() => client.close());
    const ways = [
      () => client.list({ prefix: 'page/', values: true, level: 'linearizable' }),
      () => client.list({ prefix: 'page/', values: true }),
      () => client.watch({ prefix: 'page/' }),
      () => readAll(client),
      () => listByGrpc(address),
    ];
    const counts: number[] = [];
    do counts.push(await countValues((ways[index % ways.length] as (typeof ways)[0])()));
    while (performance.now() < endAt);
    t.log(`client ${index} ended ${Math.round((performance.now() - endAt) / 1_000)} s after the load`);
    return counts;
  };
  let isOver = false;
  const reading = Promise.allSettled(Array.from({ length: CLIENTS }, (_, index) => runClient(index))).finally(
    () => {
      isOver = true;
    },
  );
  const statuses: number[] = [];
  for (; !isOver; await sleep(50))
    statuses.push(
      (await send('PUT', `http://${addresses[statuses.length % NODES]}/kv/small`, '{"value":1}')).status,
    );
  const passes = (await reading).map((one) =>
    one.status === 'fulfilled' ? one.value : [String(one.reason)],
  );
  const written = statuses.filter((status) => status === 200).length;
  t.log(`values of each pass: ${passes.join(' | ')}; ${written} of ${statuses.length} small writes`);
  for (const { process, output } of nodes) t.is(process.exitCode ?? process.signalCode, null, output);
  for (const counts of passes) t.true(counts.every((count) => count === KEYS.length));
  t.true(written >= 0.9 * statuses.length);
});
