import { mock } from 'node:test';
import test from 'ava';
import type { AttemptResult } from '../../../src/cluster/client/connections.ts';
import { RingMap } from '../../../src/cluster/client/ring-map.ts';

const [FIRST, SECOND] = ['n1:5001', 'n2:5002'];

// Serial, since it replaces the clock of the whole process.
test.serial('an unresponsive node is tried last until the other nodes have detected its state', async (t) => {
  let away: readonly number[] = [];
  const fetchMap = async (address: string): Promise<AttemptResult> => {
    const body = {
      cluster_id: 'c',
      hash_seed: 1,
      addresses: [FIRST, SECOND],
      away,
      tokens: [0],
      owners: [0],
    };
    const named = { etag: undefined, version: undefined, expires: undefined };
    return { kind: 'answered', answer: { status: 200, body, address, ...named } };
  };
  let now = 0;
  const clock = mock.method(performance, 'now', () => now);
  try {
    const ring = new RingMap({ nodes: [FIRST] }, fetchMap, () => true);
    /** Asks twice, since an outdated map is used while a new one is fetched. */
    const getOrder = async () => {
      await ring.addressesFor('k', 1_000);
      await new Promise(setImmediate);
      return ring.addressesFor('k', 1_000);
    };
    t.deepEqual(await getOrder(), [FIRST, SECOND]);
    ring.markUnresponsive(FIRST);
    t.deepEqual(await getOrder(), [SECOND, FIRST], 'nobody suspects it yet');
    now += 11_000;
    away = [0];
    t.deepEqual(await getOrder(), [SECOND, FIRST]);
    now += 11_000;
    away = [];
    t.deepEqual(await getOrder(), [FIRST, SECOND]);
  } finally {
    clock.mock.restore();
  }
});

test.serial('the empty layout of a joining node does not replace the known nodes', async (t) => {
  const empty = { hash_seed: 1, addresses: [], away: [], tokens: [], owners: [] };
  const full = { ...empty, cluster_id: 'c', addresses: [FIRST, SECOND], tokens: [0], owners: [1] };
  let joining = '';
  const fetchMap = async (address: string) =>
    ({
      kind: 'answered',
      answer: { status: 200, body: address === joining ? empty : full },
    }) as AttemptResult;
  const ring = new RingMap({ nodes: [FIRST] }, fetchMap, () => true);
  await ring.refresh();
  joining = FIRST;
  // The nodes are asked in turn.
  for (const _ of [FIRST, SECOND]) {
    ring.markOutdated();
    await ring.refresh();
    t.deepEqual(ring.addresses(), [FIRST, SECOND]);
  }
});

test.serial(
  'a client with a token uses a discovered owner only while a recent layout shows it up',
  async (t) => {
    const owners = { cluster_id: 'c', hash_seed: 1, addresses: [FIRST, SECOND], tokens: [0], owners: [1] };
    let [away, now] = [[] as number[], 0];
    const asked: string[] = [];
    const fetchMap = async (address: string) => {
      asked.push(address);
      await new Promise(setImmediate);
      return { kind: 'answered', answer: { status: 200, body: { ...owners, away } } } as AttemptResult;
    };
    const clock = mock.method(performance, 'now', () => now);
    t.teardown(() => clock.mock.restore());
    const ring = new RingMap({ nodes: [FIRST], token: 'secret' }, fetchMap, () => true);
    for (const _ of [1, 2]) {
      [away, now] = [[], now + 60_000];
      t.deepEqual(await ring.addressesFor('k', 60_000), [SECOND, FIRST]);
      t.deepEqual(ring.addressesForStream(), [FIRST, SECOND]);
      [away, now] = [[1], now + 60_000];
      t.deepEqual(ring.addressesForStream(), [FIRST]);
      t.deepEqual(await ring.addressesFor('k', 60_000), [FIRST]);
    }
    t.deepEqual(asked, [FIRST, FIRST, FIRST, FIRST]);
  },
);
