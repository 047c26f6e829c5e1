/** Sends any mix of requests to a full cluster, and holds the bytes of its nodes against their limit. */
import { setTimeout as sleep } from 'node:timers/promises';
import test from 'ava';
import * as fc from 'fast-check';
import { computeEtag } from '../../../src/cluster/server/rest/etag.ts';
import { RESERVE_SHARE } from '../../../src/store/node/memory-policy.ts';
import { IS_SOAK } from '../../soak.ts';
import { until } from '../../until.ts';
import { send } from './clients.ts';
import { openReplicas } from './lone-server.ts';

const LIMIT_BYTES = 1024 * 1024;
/** What the manual allows beyond the reserve: 100 KB for the latest deletions, and the requests in progress. */
const MAX_BYTES = RESERVE_SHARE * LIMIT_BYTES + 100_000 + 16 * 3_000;
const CLIENT_COUNT = 16;
const SMALL_KEY_COUNT = 1_200;
const SETTINGS = { antiEntropyIntervalTicks: 100, retireIntervalTicks: 200 };
const FOUR_HOURS_PASS = { kind: 'hurt-clock', clock: { kind: 'step', ticks: 4 * 3_600_000 } };

const ROUTES = [
  ['PUT', '/kv/KEY'],
  ['PUT', '/kv/KEY?level=cas'],
  ['PUT', '/kv/KEY?level=quorum'],
  ['PUT', '/kv/KEY?ttl_ms=50'],
  ['PUT', '/kv/KEY', { 'if-match': '*' }],
  ['PUT', '/kv/KEY', { 'if-match': computeEtag('1') }],
  ['POST', '/kv/KEY'],
  ['GET', '/kv/KEY?level=cas'],
  ['DELETE', '/kv/KEY'],
  ['DELETE', '/kv/KEY?level=quorum'],
  ['DELETE', '/kv/KEY', { 'if-match': computeEtag('1') }],
  ['PUT', '/txn/kv/KEY'],
  ['DELETE', '/txn/kv/KEY'],
  ['POST', '/txn', {}, '{"read":["KEY-a","KEY-b"]}'],
  ['POST', '/locks/KEY', {}, '{"holder":"h","ttl_ms":1000}'],
];

/** Each run has only some kinds of request, so that those which free memory do not hide the others. */
const mixes = fc.subarray(ROUTES, { minLength: 1, maxLength: 4 }).chain((routes) =>
  fc.array(
    fc.record({
      route: fc.constantFrom(...routes),
      // A fifth of them are missing.
      nth: fc.noBias(fc.nat(1.25 * SMALL_KEY_COUNT)),
      value: fc.constantFrom('1', '1', '1', '"ж"'),
      repeated: fc.constantFrom(undefined, 'false', 'false', 'true'),
      node: fc.nat(5),
    }),
    { minLength: 1_200, maxLength: 1_200 },
  ),
);

async function sendAll(items, sendOne) {
  const iterator = items.entries();
  const runClient = async () => {
    for (const [index, item] of iterator) await sendOne(item, index);
  };
  await Promise.all(Array.from({ length: CLIENT_COUNT }, runClient));
}

async function fill(address) {
  const smallKeys = Array.from({ length: SMALL_KEY_COUNT }, (_, nth) => `k${nth}`);
  await sendAll(smallKeys, (key) => send('PUT', `http://${address}/kv/${key}`, '{"value":1}'));
  const large = JSON.stringify({ value: 'x'.repeat(10_000) });
  for (let nth = 0; (await send('PUT', `http://${address}/kv/large${nth}`, large)).status !== 507; nth += 1);
}

const seeds = IS_SOAK ? Array.from({ length: 40 }, (_, index) => index + 1) : [1, 2];
for (const seed of seeds) {
  const isPeerDown = seed % 2 === 0;
  test.serial(
    `no mix of requests takes a node past its reserve${isPeerDown ? ', with a peer down' : ''}: seed ${seed}`,
    async (t) => {
      const servers = await openReplicas(t, 3, {
        maxMemory: '1MB',
        drill: JSON.stringify({ settings: SETTINGS }),
      });
      await fill(servers[0].address);
      if (isPeerDown) await servers[2].close();
      const running = servers.slice(0, isPeerDown ? 2 : 3);
      const getBytes = () => Math.max(...running.map(({ node }) => node.core.storageSize.bytes));
      let peakBytes = 0;
      const sendAndMeasure = async (method, node, path, body, headers) => {
        const reply = await send(
          method,
          `http://${running[node % running.length].address}${path}`,
          body,
          headers,
        );
        peakBytes = Math.max(peakBytes, getBytes());
        return reply;
      };

      const [requests] = await fc.sample(mixes, { seed, numRuns: 1 });
      await sendAll(
        requests,
        ({ route: [method, path, condition, text], nth, value, repeated, node }, index) => {
          const token = repeated && {
            'idempotency-key': `request-${index}`,
            'idempotency-repeated': repeated,
          };
          const valueBody = method === 'PUT' || method === 'POST' ? `{"value":${value}}` : undefined;
          const body = text?.replaceAll('KEY', `k${nth}`) ?? valueBody;
          return sendAndMeasure(method, node, path.replace('KEY', `k${nth}`), body, {
            ...condition,
            ...token,
          });
        },
      );
      t.log(`${[...new Set(requests.map(({ route }) => JSON.stringify(route)))]}: ${getBytes()} bytes`);

      const keys = Array.from({ length: 1.25 * SMALL_KEY_COUNT }, (_, nth) => `k${nth}`);
      const statuses = new Set();
      await sendAll(keys.slice(0, 200), async (key, index) => {
        for (const node of [index, index + 1])
          statuses.add((await sendAndMeasure('GET', node, `/kv/${key}`)).status);
      });
      // Two clients delete each key, also the missing ones, while the large values still fill the nodes. One may lose.
      await sendAll(keys, async (key, index) => {
        const replies = await Promise.all(
          [index, index + 1].map((node) => sendAndMeasure('DELETE', node, `/kv/${key}`)),
        );
        statuses.add(Math.min(...replies.map(({ status }) => status)));
      });
      t.deepEqual([...statuses].sort(), [200, 404]);
      t.true(peakBytes <= MAX_BYTES, `${peakBytes} bytes`);
      if (isPeerDown) return;

      const url = `http://${servers[0].address}`;
      await until('the purge of all keys', async () => {
        for (const prefix of ['large', 'k']) await send('DELETE', `${url}/kv?prefix=${prefix}`);
        const { entries = [] } = JSON.parse((await send('GET', `${url}/txn/kv?limit=1000`)).body);
        await sendAll(entries, ({ key }) => send('DELETE', `${url}/txn/kv/${key}`));
        for (const { faultInjection } of servers) faultInjection.apply(FOUR_HOURS_PASS);
        await sleep(500);
        return getBytes() === 0 || undefined;
      });
    },
  );
}
