/** The headline of generated clusters, compared with what holds for each of their keys. */
import test from 'ava';
import { Dice, openStream } from '../../../src/base/lib/random.ts';
import type { Key, NodeId } from '../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../src/base/model/record.ts';
import { describeKill, summarizeCluster } from '../../../src/cluster/dashboard/summarize-cluster.ts';
import type { ClusterState, NodeStatus } from '../../../src/cluster/dashboard/updates.ts';
import { createDefaultSeats } from '../../../src/store/node/core/membership/seat.ts';
import { Ring } from '../../../src/store/node/core/ring/ring.ts';
import { IndexedState } from '../../../src/store/node/durability/indexed-state.ts';
import { KeyCensus } from '../../../src/store/node/listing/key-census.ts';
import { processes, self } from './cluster-state.ts';

const CLUSTERS = 600;
const CONDITIONS = ['frozen', 'paused', 'leaving', 'restarting', 'recovering', 'released', 'lost'] as const;
type Condition = (typeof CONDITIONS)[number] | 'well';

const createRing = (ids: readonly number[]) =>
  new Ring({ ids: Int32Array.from(ids), seats: createDefaultSeats(ids.length) }, 16);
const createRecord = (key: Key, counter: number, value: string | null = '1'): StoredRecord => ({
  key,
  value,
  version: { counter, writer: 1 as NodeId, incarnation: 1 },
});

function generate(seed: number) {
  const dice = new Dice(openStream(seed, 'cluster'));
  const pick = <T>(...choices: readonly T[]) => choices[dice.below(choices.length)] as T;
  const [wanted, isCache, flawPercent] = [
    pick(1, 2, 3, 3, 3, 5),
    pick(false, false, true),
    pick(0, 0, 2, 30),
  ];
  const nodes = Array.from({ length: 1 + dice.below(6) }, (_, index) => {
    const [id, state] = [(index + 1) as NodeId, new IndexedState()];
    const condition: Condition = dice.below(4) === 0 ? pick(...CONDITIONS) : 'well';
    return { id, state, condition, census: new KeyCensus(id, wanted, state), expired: [] as StoredRecord[] };
  });
  const ids = nodes.map(({ id }) => id);
  const nextIds = nodes.flatMap(({ id, condition }) => (condition === 'leaving' ? [] : id));
  const [ring, nextRing] = [createRing(ids), createRing(nextIds.length > 0 ? nextIds : ids)];
  const isUp = (id: number) => ['well', 'leaving', 'released'].includes(nodes[id - 1]?.condition ?? '');
  const hasMajority = (replicas: readonly number[]) => 2 * replicas.filter(isUp).length > replicas.length;
  const keys: { readonly isReadable: boolean; readonly copies: number; readonly holders: number[] }[] = [];
  for (let index = pick(0, 1, 7, 7, 60); index > 0; index -= 1) {
    // Keys are written before, during and after the first count.
    pick(...nodes).census.scan(ring, pick(0, 0, 0, 1));
    const key = `k${seed}-${index}` as Key;
    const replicas = ring.preferenceList(key, wanted);
    const fate = pick('lives', 'lives', 'lives', 'expired', 'deleted');
    // An acknowledged write has reached a majority. Any replica may evict it.
    const mayLag = isCache || replicas.length > 2;
    const flawed = mayLag && dice.below(100) < flawPercent ? pick(...replicas) : undefined;
    for (const { id, state, expired } of nodes.filter((node) => replicas.includes(node.id))) {
      const record = createRecord(key, 2, fate === 'deleted' ? null : '1');
      state.apply({ kind: 'put', record: createRecord(key, 1) });
      if (id !== flawed) state.apply({ kind: 'put', record });
      else if (isCache || pick(true, false)) state.apply({ kind: 'drop', key });
      if (id !== flawed && fate === 'expired') expired.push(record);
    }
    if (fate !== 'lives') continue;
    const isEvicted = isCache && flawed !== undefined && isUp(flawed);
    keys.push({
      isReadable: hasMajority(replicas) && hasMajority(nextRing.preferenceList(key, wanted)) && !isEvicted,
      holders: replicas.filter((id) => id !== flawed),
      copies: replicas.filter((id) => id !== flawed && isUp(id)).length,
    });
  }
  const running = nodes.filter(({ condition }) => condition !== 'lost');
  const capacity = { entries: 0, max_entries: 5, bytes: 0, max_bytes: null, evictions: 0 };
  const statuses = running.flatMap(({ id, condition, census, expired }): [string, NodeStatus][] => {
    if (condition === 'frozen' || condition === 'restarting') return [];
    // No node has noticed a fault yet, and the status of a paused node is from just before.
    const [address, status] = self(
      id,
      running.map((node) => node.id),
    );
    if (condition === 'released') return [[address, status]];
    census.scan(ring, Infinity);
    const fields = { recovering: condition === 'recovering', ranges: census.listRanges(expired) };
    return [[address, { ...status, ...fields, ...(isCache ? { capacity } : {}) }]];
  });
  const processStatuses = { paused: 'paused', restarting: 'offline' } as const;
  const update = processes(
    ...nodes.map(({ condition }) => [processStatuses[condition as 'paused'] ?? 'online'] as const),
  );
  const members = ids.map((id) => ({
    node_id: id,
    state: nextIds.includes(id) ? ('owner' as const) : ('leaving' as const),
    share: 0,
  }));
  const isInMemory = pick(false, true);
  // Earlier, the controller may have forced out n9, or begun an empty cluster.
  const losses = pick([], [], [], [9], [null], [null, 9]).map((id) => ({ node_id: id, at: 0 }));
  const exited = nodes.filter(({ condition }) => condition === 'restarting' || condition === 'lost');
  const goneIds: readonly number[] = exited.flatMap(({ id, condition }) =>
    isInMemory || condition === 'lost' ? id : [],
  );
  const cluster: ClusterState = {
    update: {
      ...update,
      replica_count: wanted,
      in_memory: isInMemory,
      losses,
      faults: exited.map(({ id }) => ({ node_id: id, kind: 'ended', since: 0, until: null })),
      nodes: update.nodes.filter(({ node_id: id }) => running.some((node) => node.id === id)),
      ring: { epoch: 1, pending: nextIds.length < ids.length ? { waiting_for: null } : null, members },
    },
    statuses: new Map(statuses),
  };
  const isWell = flawPercent === 0 && nodes.every(({ condition }) => condition === 'well');
  const isFlawless = isWell && !isCache && ids.length >= wanted && losses.length === 0;
  return { cluster, keys, wanted, flawPercent, isFlawless, isCache, goneIds };
}

test('each claim of the headline holds for all keys', (t) => {
  const kinds = new Set<string>();
  for (let seed = 1; seed <= CLUSTERS; seed += 1) {
    const { cluster, keys, wanted, flawPercent, isFlawless } = generate(seed);
    const { header, headline: wholeHeadline, outlook, state } = summarizeCluster(cluster);
    const headline = wholeHeadline.replace(/^Keys [a-z ]+ lost\. /, '');
    const check = (holds: boolean) => holds || t.fail(`seed ${seed}: ${header}; ${headline}`);
    const readableCount = keys.filter(({ isReadable }) => isReadable).length;
    const claimedCopies = Number(/(\d+)(?: of \d+)? replicas? of each/.exec(header)?.[1]);
    const exactCount = /^(?:The cache holds|The) (\d+) /.exec(headline)?.[1];
    const [, unreadable, total] = /^About (\d+) of (\d+) keys? cannot/.exec(headline) ?? [];
    check(headline.includes('safe') === (state === 'safe'));
    if (state === 'safe') check(keys.every(({ copies }) => copies === claimedCopies && copies === wanted));
    if (/(is|are) (safe|readable)/.test(headline)) check(readableCount === keys.length);
    if (exactCount !== undefined) check(Number(exactCount) === readableCount);
    // The controller misses some losses, so no claim is about more than the stored keys.
    if (/(is|are) (safe|readable)/.test(headline)) check(headline.includes(' stored now '));
    check(!/known to be lost/.test(outlook));
    if (headline.startsWith('There are no keys')) check(keys.length === 0);
    if (total !== undefined && flawPercent === 0)
      check(
        (Number(total) === keys.length || headline.includes('there may be more')) &&
          Number(unreadable) <= keys.length - readableCount,
      );
    if (state === 'unreadable' && flawPercent === 0 && keys.length > 0) check(readableCount < keys.length);
    if (isFlawless && keys.length > 0) check(state === 'safe');
    kinds.add(headline.replace(/[:,].*/, '').replace(/\d+/g, 'N'));
  }
  const wantedKinds = [
    'The N keys stored now are safe',
    'The N keys stored now are readable',
    'About N keys stored now are readable',
    'About N of N keys cannot be read',
    'Some keys may not be readable',
    'It is not known whether all keys can be read',
    'The cache holds N keys',
    'The cache holds about N keys',
    'There are no keys under /kv',
    'Nothing can be read',
  ];
  t.deepEqual(
    wantedKinds.filter((kind) => !kinds.has(kind)),
    [],
  );
});

test('a loss is always reported, and no node without its data is expected back', (t) => {
  const counts = { lost: 0, warned: 0, unwarned: 0 };
  for (let seed = 1; seed <= CLUSTERS; seed += 1) {
    const { cluster, keys, goneIds, isFlawless, isCache, wanted } = generate(seed);
    const { losses, in_memory: isInMemory } = cluster.update;
    const { headline, outlook, state } = summarizeCluster(cluster);
    const check = (holds: boolean) => holds || t.fail(`seed ${seed}: ${headline}; ${outlook}`);
    check(headline.startsWith('Keys were lost. ') === (losses[0]?.node_id === null));
    check(headline.startsWith('Keys may have been lost. ') === (losses[0]?.node_id === 9));
    check(outlook.includes('n9 was forced out') === (losses.at(-1)?.node_id === 9));
    if (losses.length + goneIds.length > 0) check(state !== 'safe' && !/safe/.test(headline + outlook));
    if (goneIds.length > 0) check(!outlook.includes('readable again'));
    const isLostWith = (ids: readonly number[]) =>
      keys.some(({ holders }) => holders.length > 0 && holders.every((id) => ids.includes(id)));
    if (isInMemory && isLostWith(goneIds) && !headline.includes('no node is up')) {
      check(outlook.includes('may be lost'));
      counts.lost += 1;
    }
    const isWarned = describeKill(cluster, 1).includes('last copy');
    if (isInMemory && !isCache && isLostWith([...goneIds, 1])) check(isWarned);
    if (!isInMemory || (isFlawless && wanted >= 3)) check(!isWarned);
    counts[isWarned ? 'warned' : 'unwarned'] += 1;
  }
  t.true(Math.min(...Object.values(counts)) > 0, JSON.stringify(counts));
});

test('a node that gives no counts, as one of 0.12.0 does, is named', (t) => {
  const ranges = [{ replicas: [1, 2, 3], keys: 4, digest: 9 }];
  const statuses = new Map(
    [1, 2, 3]
      .map((id) => self(id, [1, 2, 3]))
      .map(([at, status]) => [at, at === '2' ? status : { ...status, ranges }]),
  );
  t.like(summarizeCluster({ update: processes(['online'], ['online'], ['online']), statuses }), {
    headline: 'It is not known whether all keys can be read: n2 gives no count of keys for the current ring',
    state: 'unknown',
  });
});

test('keys without a majority may still be read from a cache', (t) => {
  const [address, status] = self(1, [1]);
  const ranges = [{ replicas: [1, 2, 3], keys: 5, digest: 9 }];
  const statuses = new Map([[address, { ...status, ranges, cache: { hits: 0, misses: 1, prefetches: 0 } }]]);
  t.is(
    summarizeCluster({ update: processes(['online'], ['paused'], ['paused']), statuses }).headline,
    'About 5 of 5 keys cannot be read, except perhaps from a cache: n2 and n3 do not reply',
  );
});

test('nodes that do not reply are no loss of data, and nodes that are gone for good may be', (t) => {
  const update = processes(['online'], ['paused'], ['online']);
  const describe = (nodes: typeof update.nodes, ...answering: readonly number[]) =>
    summarizeCluster({
      update: { ...update, nodes },
      statuses: new Map(answering.map((id) => self(id, answering))),
    }).outlook;
  t.is(describe(update.nodes, 1, 3), '');
  t.is(describe(update.nodes, 1), 'What is stored is readable again when n2 and n3 are back.');
  t.is(describe(update.nodes.slice(0, 2), 1), 'Writes that only n3 had may be lost.');
});
