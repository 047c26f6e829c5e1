import test from 'ava';
import * as fc from 'fast-check';
import { must } from '../../../../src/base/lib/assert.ts';
import { type Key, key, requestId } from '../../../../src/base/model/ids.ts';
import type { KeyPage, RangeListing } from '../../../../src/base/model/listing.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { downgradeMessage } from '../../../../src/store/format/message.ts';
import { GOSSIP_TIMER } from '../../../../src/store/node/core/timer.ts';
import { MAX_UNDECIDED_KEYS } from '../../../../src/store/node/listing/undecided-tombstones.ts';
import type { Message } from '../../../../src/store/node/message.ts';
import { CLASSIC } from '../../../../src/store/node/profiles.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { createIntroducer, LoneNode } from '../lone-node.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { epochOf } from '../ownership/epochs.ts';
import { type Effect, sends } from '../recorded-effects.ts';
import { recordAt } from '../replication/records.ts';

const SETTINGS = { ...CLASSIC, confirmIntervalTicks: ticks(5) };
const REQUEST = requestId(3);
const POLL = { prefix: '', after: undefined, limit: 1, tombstones: 'undecided' } as const;

const tombstone = (name: string, counter = 5) => recordAt(counter, null, key(name));
const value = (name: string, counter = 5) => recordAt(counter, 'v', key(name));
const createTombstones = (count: number) =>
  Array.from({ length: count }, (_, nth) => tombstone(`done-${nth}`));

interface Letter {
  readonly from: number;
  readonly to: number;
  readonly message: Message;
}

/** Three replicas that start with the given records. Only their confirmations run in the background. */
class Replicas {
  /** Gets no messages. */
  silentNode: number | undefined;
  /** Chooses the next message, and whether a copy of it stays in the network. */
  choose = (_count: number) => ({ index: 0, isDuplicated: false });
  delivered: Message[] = [];
  readonly #nodes: readonly LoneNode[];
  readonly #oldNode: number | undefined;
  readonly #letters: Letter[] = [];
  readonly #confirmingNodes = new Set<number>();
  #page: KeyPage | undefined;
  #requestCount = 0;

  /** @param oldNode knows only the messages of 0.14.0 */
  constructor(recordsByNode: readonly (readonly StoredRecord[])[], oldNode?: number) {
    this.#oldNode = oldNode;
    this.#nodes = recordsByNode.map((records, index) => {
      const entries = records.map((record) => ({ kind: 'put', record }) as const);
      const settings = index + 1 === oldNode ? CLASSIC : SETTINGS;
      return new LoneNode(index + 1, 1, settings, { entries, nextIndex: entries.length });
    });
    for (const id of [1, 2, 3]) this.#step(id, (node) => node.start());
    for (const id of [1, 2, 3, 1, 2, 3]) this.#step(id, (node) => node.elapse(GOSSIP_TIMER));
  }

  get isIdle(): boolean {
    return this.#confirmingNodes.size === 0;
  }

  confirm(steps: number, ids: readonly number[] = [1, 2, 3]): void {
    for (let step = 0; step < steps; step += 1)
      for (const id of ids)
        if (this.#confirmingNodes.delete(id)) this.#step(id, (node) => node.elapse(TIMERS.confirm));
  }

  store(id: number, records: readonly StoredRecord[]): void {
    const message: Message = { kind: 'store', request: undefined, records };
    this.#step(id, (node) => [...node.receive(2, message), ...node.syncDisk()]);
  }

  list(listing: RangeListing): Extract<KeyPage, { kind: 'ok' }> {
    this.delivered = [];
    this.#page = undefined;
    this.#requestCount += 1;
    this.#step(1, (node) => node.askKeys(this.#requestCount, listing));
    const page = must<KeyPage>(this.#page, 'page');
    if (page.kind !== 'ok') throw new Error('the listing has failed');
    return page;
  }

  listAll(listing: RangeListing): readonly Key[] {
    const { keys, next } = this.list(listing);
    return next === undefined ? keys : [...keys, ...this.listAll({ ...listing, after: next })];
  }

  /** The number of keys in the replies to the last listing. */
  get scannedKeyCount(): number {
    return this.delivered.reduce((sum, message) => sum + ('done' in message ? message.keys.length : 0), 0);
  }

  #step(id: number, act: (node: LoneNode) => readonly Effect[]): void {
    this.#apply(id, act);
    while (this.#letters.length > 0) {
      const { index, isDuplicated } = this.choose(this.#letters.length);
      const { from, to, message } = must(this.#letters[index], 'message');
      if (!isDuplicated) this.#letters.splice(index, 1);
      this.delivered.push(message);
      this.#apply(to, (node) => node.receive(from, message));
    }
  }

  #apply(from: number, act: (node: LoneNode) => readonly Effect[]): void {
    const effects = act(must(this.#nodes[from - 1], 'node'));
    for (const effect of effects)
      if (effect.kind === 'reply-keys') this.#page = effect.page;
      else if (effect.kind === 'set-timer' && effect.timer === TIMERS.confirm)
        this.#confirmingNodes.add(from);
    for (const { to, message: sent } of sends(effects)) {
      const message = to === this.#oldNode ? downgradeMessage(sent) : sent;
      if (message !== undefined && to !== this.silentNode) this.#letters.push({ from, to, message });
    }
  }
}

test('a poll behind decided tombstones takes one round and one key from each replica, even if one is down', (t) => {
  const records = [value('a'), ...createTombstones(10_000), value('waiting')];
  const replicas = new Replicas([records, records, records]);
  replicas.silentNode = 3;
  replicas.confirm(25, [1, 2]);
  for (const tombstones of ['undecided', undefined] as const) {
    t.deepEqual(replicas.list({ ...POLL, tombstones, after: key('a') }).keys, ['waiting']);
    t.is(replicas.scannedKeyCount, 1);
    const range = { start: undefined, end: key('w'), isReversed: true };
    t.deepEqual(replicas.list({ ...POLL, tombstones, range }).keys, ['a']);
    t.is(replicas.scannedKeyCount, 1);
  }
  t.deepEqual(replicas.list({ ...POLL, after: key('a'), tombstones: 'all' }).keys, ['done-0']);
  replicas.silentNode = undefined;
  replicas.confirm(25);
  t.true(replicas.isIdle);
});

test('a replica that does not reply gets one batch in each operation timeout', (t) => {
  const node = createIntroducer(2, SETTINGS);
  node.receive(2, { kind: 'store', request: undefined, records: [tombstone('k')] });
  node.syncDisk();
  const countBatches = () => sends(node.elapse(TIMERS.confirm)).length;
  t.deepEqual([countBatches(), countBatches()], [1, 0]);
  node.now += SETTINGS.operationTimeoutTicks;
  t.deepEqual([countBatches(), countBatches()], [1, 0]);
  node.receive(2, { kind: 'confirmed', tombstones: [] });
  t.is(countBatches(), 1);
});

test('a tombstone that only one replica has is listed as undecided, although no reply has a value', (t) => {
  const other = tombstone('other');
  const replicas = new Replicas([[other, tombstone('k', 6)], [other], [other, value('k')]]);
  replicas.confirm(5);
  replicas.silentNode = 3;
  t.deepEqual(replicas.listAll(POLL), ['k']);
});

test('a skipped tombstone outranks the older value of another replica, at the cost of that key alone', (t) => {
  const done = createTombstones(100);
  const [current, behind] = [tombstone('k', 6), value('k')].map((record) => [
    ...done,
    record,
    value('waiting'),
  ]);
  const replicas = new Replicas([
    must(behind, 'records'),
    must(current, 'records'),
    must(current, 'records'),
  ]);
  replicas.confirm(5);
  replicas.silentNode = 3;
  t.deepEqual(replicas.list({ ...POLL, tombstones: undefined }).keys, ['waiting']);
  t.true(replicas.scannedKeyCount <= 4);
});

test('a replica that has more new tombstones than it tracks finds them again', (t) => {
  const replicas = new Replicas([[tombstone('other')], [tombstone('other')], [tombstone('other')]]);
  replicas.confirm(2);
  const many = createTombstones(MAX_UNDECIDED_KEYS);
  replicas.store(1, [tombstone('a'), ...many]);
  replicas.store(2, many);
  replicas.silentNode = 3;
  t.deepEqual(replicas.list(POLL).keys, ['a']);
  replicas.confirm(80, [1, 2]);
  t.deepEqual(replicas.listAll(POLL), ['a']);
  t.is(replicas.scannedKeyCount, 0);
});

test('pages follow the newest version at a quorum, whatever is confirmed, late, duplicated or of 0.14.0', async (t) => {
  // Odd counters are tombstones, and 0 is no record.
  const counters = fc.array(fc.tuple(fc.nat(4), fc.nat(4), fc.nat(4)), { maxLength: 12, size: 'max' });
  const cases = fc.record({
    counters,
    confirming: fc.array(fc.integer({ min: 1, max: 3 }), { maxLength: 6 }),
    oldNode: fc.constantFrom(undefined, undefined, undefined, 1, 2, 3),
    replier: fc.constantFrom(2, 3),
    limit: fc.integer({ min: 1, max: 4 }),
    tombstones: fc.constantFrom('undecided', 'all', undefined),
    isReversed: fc.boolean(),
    choices: fc.array(fc.nat(11), { maxLength: 40, size: 'max' }),
  });
  await fc.assert(
    fc.property(
      cases,
      ({ counters, confirming, oldNode, replier, limit, tombstones, isReversed, choices }) => {
        const getName = (nth: number) => key(String.fromCharCode(97 + nth));
        const recordsByNode = [0, 1, 2].map((index) =>
          counters.flatMap((held, nth) => {
            const counter = held[index] ?? 0;
            return counter === 0 ? [] : [(counter % 2 === 1 ? tombstone : value)(getName(nth), counter)];
          }),
        );
        const replicas = new Replicas(recordsByNode, oldNode);
        replicas.confirm(1, confirming);
        replicas.silentNode = 5 - replier;
        const remaining = [...choices];
        replicas.choose = (count) => {
          const choice = remaining.pop() ?? 0;
          return { index: choice % count, isDuplicated: choice > 7 };
        };
        const range = { start: undefined, end: undefined, isReversed };
        const listed = replicas.listAll({ prefix: '', after: undefined, limit, tombstones, range });
        t.deepEqual(isReversed ? listed.toReversed() : listed, [...new Set(listed)].sort());
        for (const [nth, held] of counters.entries()) {
          const replies = [held[0], held[replier - 1] ?? 0];
          const newest = Math.max(...replies);
          const isOnQuorum = (some: readonly number[]) => some.filter((one) => one === newest).length >= 2;
          const isListed = listed.includes(getName(nth));
          if (newest % 2 === 0 || tombstones === 'all') t.is(isListed, newest > 0);
          else if (tombstones === undefined || isOnQuorum(replies)) t.false(isListed);
          else if (!isOnQuorum(held)) t.true(isListed);
        }
      },
    ),
    { seed: 36, numRuns: 300 },
  );
});

test('beside a replica that skips nothing, a page repeats one round and then reads all tombstones', (t) => {
  const records = [...createTombstones(9_000), value('waiting')];
  const replicas = new Replicas([records, records, records], 2);
  replicas.confirm(25);
  replicas.silentNode = 3;
  t.deepEqual(replicas.list(POLL).keys, ['waiting']);
  t.is(replicas.delivered.filter(({ kind }) => kind === 'scan').length, 4);
});

const SCAN: Message = {
  kind: 'scan-sparse',
  request: REQUEST,
  attempt: 1,
  listing: POLL,
  range: undefined,
  shownKeys: [],
};
const DELETED = tombstone('k');
const CONFIRMED: Message = {
  kind: 'confirmed',
  tombstones: [{ key: DELETED.key, version: DELETED.version }],
};

test('a replica skips a tombstone only once no cache has a lease on the value before it', (t) => {
  const node = createIntroducer(3, { ...SETTINGS, cacheCoherence: 'lease' });
  node.syncDisk();
  node.receive(3, { kind: 'borrow', queryNumber: REQUEST, incarnation: 1, key: DELETED.key });
  node.receive(2, { kind: 'store', request: undefined, records: [DELETED] });
  node.syncDisk();
  node.elapse(TIMERS.confirm);
  node.receive(2, CONFIRMED);
  t.deepEqual(sends(node.receive(2, SCAN)), []);
  node.receive(3, { kind: 'revoked', key: DELETED.key, version: DELETED.version });
  node.elapse(TIMERS.confirm);
  t.deepEqual(sends(node.receive(2, SCAN))[0]?.message, {
    kind: 'scanned-sparse',
    request: REQUEST,
    attempt: 1,
    keys: [],
    done: true,
  });
});

test('while the ring changes, a tombstone is decided by a quorum of both rings, in one epoch', (t) => {
  const node = new AgreedNode([], [1, 2, 3], { confirmIntervalTicks: ticks(5) });
  node.start();
  node.syncDisk();
  node.receive(2, { kind: 'store', request: undefined, records: [DELETED] });
  node.syncDisk();
  node.elapse(TIMERS.confirm);
  const change = (number: number) => node.adopt({ ...epochOf(2, [1, 2, 3], [1, 4, 5]), number });
  const isListedAfter = (holder: number): boolean => {
    node.receive(holder, CONFIRMED);
    return sends(node.receive(2, SCAN)).some(({ message }) => 'done' in message && message.keys.length > 0);
  };
  change(2);
  t.true(isListedAfter(2));
  change(3);
  t.true(isListedAfter(4));
  t.false(isListedAfter(3));
});
