import test from 'ava';
import { type Key, key, nodeId } from '../../../../src/base/model/ids.ts';
import type { KeyVersion } from '../../../../src/base/model/version.ts';
import { Ring } from '../../../../src/store/node/core/ring/ring.ts';
import { createTimerId } from '../../../../src/store/node/core/timer.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { epochOf } from '../ownership/epochs.ts';
import { plainMembers } from '../plain-members.ts';
import { type Effect, kinds, sends } from '../recorded-effects.ts';

const STABILIZE = createTimerId('stabilize');
const KEY = key('k');
const VERSION = { counter: 1, writer: nodeId(2), incarnation: 1 };
const BALLOT = { ...VERSION, counter: 7 };
const PUT: LogEntry = { kind: 'put', record: { key: KEY, version: VERSION, value: 'v' } };
/** n4 replaces n2; the other replicas of its keys stay. */
const PENDING = epochOf(2, [1, 2, 3], [1, 3, 4]);

/** An owner of one record that has adopted a pending change. The nodes in `there` are up. */
function createOwner(more: readonly LogEntry[] = [], there: readonly number[] = [2, 3, 4]): AgreedNode {
  const one = new AgreedNode([{ kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: false }, PUT, ...more]);
  one.start();
  one.admit(...there);
  one.adopt(PENDING);
  return one;
}

const offers = (effects: readonly Effect[]) =>
  sends(effects).flatMap(({ to, message }) =>
    message.kind === 'offer'
      ? [...message.entries, ...(message.promises ?? [])].map((entry) => ({ to: Number(to), ...entry }))
      : [],
  );

/**
 * The offers of the first round, and those of a second one after all earlier holders had time to send theirs.
 */
function findOffers(one: AgreedNode) {
  const first = one.elapse(STABILIZE);
  one.now += 1000;
  return offers([...first, ...one.elapse(STABILIZE)]);
}

const isDone = (one: AgreedNode, epoch = 2) =>
  kinds(one.receive(2, { kind: 'report', epoch })).includes('reported');
const held = (of: Key = KEY): KeyVersion => ({ key: of, version: VERSION });
const confirm = (one: AgreedNode, from: number) =>
  one.receive(from, { kind: 'offered', held: [held()], wanted: [], inEpoch: 2 });

test('an old replica offers a moving key to all of its new replicas, and to no other node', (t) => {
  t.deepEqual(
    findOffers(createOwner()).map(({ to }) => to),
    [3, 4],
  );
});

test('the hand-over is complete when all new replicas that are up have confirmed', (t) => {
  const one = createOwner();
  t.false(isDone(one), 'it has not even looked');
  findOffers(one);
  t.false(isDone(one));
  confirm(one, 4);
  t.false(isDone(one), 'n3 is there');
  confirm(one, 3);
  t.true(isDone(one));
});

test('a new replica that is away is not waited for after a quorum has confirmed', (t) => {
  const one = createOwner([], [2, 4]);
  findOffers(one);
  t.false(isDone(one), 'n1 alone is no quorum of three');
  confirm(one, 4);
  t.true(isDone(one));
});

test('a node does not report for an epoch other than its own', (t) => {
  const one = createOwner();
  findOffers(one);
  confirm(one, 3);
  confirm(one, 4);
  t.false(isDone(one, 1));
  t.false(isDone(one, 3));
});

test('a promise is handed over with its record', (t) => {
  const one = createOwner([{ kind: 'promise', key: KEY, ballot: BALLOT }]);
  t.deepEqual(
    findOffers(one).map(({ to, version }) => [to, version]),
    [
      [3, VERSION],
      [3, BALLOT],
      [4, VERSION],
      [4, BALLOT],
    ],
  );
});

test('a promise without a record is handed over like a record', (t) => {
  const other = key('p');
  const one = createOwner([{ kind: 'promise', key: other, ballot: BALLOT }]);
  const named = findOffers(one).filter((entry) => entry.key === other);
  t.deepEqual([...new Set(named.map(({ to }) => to))], [3, 4]);
  t.true(named.every(({ version }) => version.counter === BALLOT.counter));
  for (const from of [3, 4]) confirm(one, from);
  t.false(isDone(one));
  const held = [{ key: other, version: BALLOT }];
  for (const from of [3, 4]) one.receive(from, { kind: 'offered', held, wanted: [], inEpoch: 2 });
  t.true(isDone(one));
});

test('a new owner takes over a promise, and confirms it when it is durable', (t) => {
  const one = new AgreedNode([{ kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: false }]);
  one.start();
  const promises = [{ key: KEY, version: BALLOT }];
  t.deepEqual(kinds(one.receive(2, { kind: 'offer', entries: [], promises, inEpoch: 1 })), ['append']);
  t.deepEqual(
    sends(one.syncDisk()).flatMap(({ message }) => (message.kind === 'offered' ? message.held : [])),
    promises,
  );
});

test('a paused change offers nothing', (t) => {
  const one = createOwner();
  one.adopt({ ...PENDING, number: 3, paused: true });
  t.deepEqual(findOffers(one), []);
  one.adopt({ ...PENDING, number: 4 });
  t.deepEqual(
    findOffers(one).map(({ to }) => to),
    [3, 4],
  );
});

test('an owner without records has nothing to hand over', (t) => {
  const one = new AgreedNode([{ kind: 'epoch', epoch: PENDING, anew: false }]);
  one.start();
  one.admit(2, 3, 4);
  t.true(isDone(one));
});

test('a key that is overwritten before each confirmation does not keep the hand-over from ending', (t) => {
  const one = createOwner();
  findOffers(one);
  const confirmAfterWrites = (first: number, getConfirmed: (counter: number) => number) => {
    for (let counter = first; counter < first + 20; counter += 1) {
      const record = { key: KEY, version: { ...VERSION, counter }, value: 'v' };
      one.receive(2, { kind: 'store', request: undefined, records: [record] });
      const confirmed = [{ key: KEY, version: { ...VERSION, counter: getConfirmed(counter) } }];
      for (const from of [3, 4]) one.receive(from, { kind: 'offered', held: confirmed, wanted: [] });
    }
  };
  confirmAfterWrites(2, () => 0);
  t.false(isDone(one), 'they lack what n1 held when the change began');
  confirmAfterWrites(22, (counter) => counter - 1);
  t.true(isDone(one));
});

const WINDOW = 8;
const MANY = Array.from({ length: 100 }, (_, nth) => key(`many${nth}`));

/** Like `createOwner`, with many keys and a small window. */
function createOwnerOfMany(there: readonly number[], value = 'v', pending = PENDING): AgreedNode {
  const puts = MANY.map(
    (each): LogEntry => ({ kind: 'put', record: { key: each, version: VERSION, value } }),
  );
  const first: LogEntry = { kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: false };
  const one = new AgreedNode([first, ...puts], [1, 2, 3], { offersAtOnce: WINDOW });
  one.start();
  one.admit(...there);
  one.adopt(pending);
  return one;
}

/** Lets the owner make offers for a long time, which the nodes in `confirming` confirm. Returns the keys by node. */
function handOver(one: AgreedNode, confirming: readonly number[]): (to: number) => ReadonlySet<Key> {
  const made: ReturnType<typeof offers> = [];
  for (let round = 0; round < MANY.length; round += 1) {
    one.now += 1000;
    const entries = offers(one.elapse(STABILIZE));
    made.push(...entries);
    for (const from of confirming) {
      const confirmed = entries.filter(({ to }) => to === from).map((entry) => held(entry.key));
      one.receive(from, { kind: 'offered', held: confirmed, wanted: [] });
    }
  }
  return (to) => new Set(made.filter((entry) => entry.to === to).map((entry) => entry.key));
}

test('a node with many keys offers every one before it reports', (t) => {
  const one = createOwnerOfMany([2, 3, 4]);
  const first = findOffers(one).map((entry) => held(entry.key));
  for (const from of [3, 4]) one.receive(from, { kind: 'offered', held: first, wanted: [] });
  t.false(isDone(one), 'no offer is open, but most keys have not been offered');
  const offered = handOver(one, [3, 4])(4);
  t.is(new Set([...first.map((entry) => entry.key), ...offered]).size, MANY.length);
  t.true(isDone(one));
});

test('a replica that is up and confirms nothing is offered one window of keys, and is waited for', (t) => {
  const one = createOwnerOfMany([2, 3, 4]);
  t.is(handOver(one, [3])(4).size, WINDOW);
  t.false(isDone(one));
});

test('large values fill a window sooner, and are sent a window at a time', (t) => {
  const one = createOwnerOfMany([2, 3, 4], 'v'.repeat(3 * 4_096));
  t.is(handOver(one, [])(4).size, WINDOW / 4);
  const [sent] = sends(one.receive(4, { kind: 'offered', held: [], wanted: MANY.map((each) => held(each)) }));
  t.is(sent?.message.kind === 'store' && sent.message.records.length, WINDOW / 4);
});

test('a replica that is down holds up nobody, and is offered what it missed when it is back', (t) => {
  const one = createOwnerOfMany([2, 4]);
  const meanwhile = handOver(one, [4]);
  t.deepEqual([meanwhile(3).size, meanwhile(4).size], [WINDOW, MANY.length]);
  t.true(isDone(one));
  one.admit(3);
  t.false(isDone(one));
  t.is(handOver(one, [3, 4])(3).size, MANY.length);
  t.true(isDone(one));
});

test('replicas that are down are not left out if no quorum would remain', (t) => {
  const one = createOwnerOfMany([2]);
  handOver(one, []);
  t.false(isDone(one));
});

test('a former replica keeps the keys that a replica was not offered while it was down', (t) => {
  // n1 stays an owner, and is no replica of some of its keys any more.
  const grown = { ...epochOf(3, []), owners: epochOf(2, [1, 2, 3], [1, 2, 3, 4]).target ?? [] };
  const one = createOwnerOfMany([2, 3], 'v', grown);
  handOver(one, [2, 3]);
  t.is(one.heldKeys.length, MANY.length);
  one.admit(4);
  handOver(one, [2, 3, 4]);
  const owned = MANY.filter((each) => one.node.getReplicas(each).includes(nodeId(1)));
  t.true(owned.length < MANY.length - WINDOW);
  t.deepEqual(one.heldKeys, owned.toSorted());
});

test('a node that held only a promise hands it over, even if a record arrives before it has looked', (t) => {
  const other = key('p');
  const one = new AgreedNode([{ kind: 'epoch', epoch: epochOf(1, [1, 2, 3]), anew: false }]);
  one.start();
  one.admit(2, 3, 4);
  one.receive(2, { kind: 'prepare', request: undefined, key: other, ballot: BALLOT });
  one.syncDisk();
  one.adopt(PENDING);
  one.receive(2, {
    kind: 'store',
    request: undefined,
    records: [{ key: KEY, version: VERSION, value: 'v' }],
  });
  t.false(isDone(one));
  const named = findOffers(one).filter((entry) => entry.key === other);
  t.deepEqual([...new Set(named.map(({ to }) => to))], [3, 4]);
});

test('a replica that goes down still counts for the keys that it has confirmed', (t) => {
  const pending = epochOf(2, [1, 2, 3, 4, 5], [1, 3, 4, 5]);
  const [current, next] = [pending.owners, pending.target ?? []].map(
    (owners) => new Ring(plainMembers(owners.map(({ id }) => id)), 16),
  );
  /** Keys of n1 that move from n2 to these replicas. */
  const findKeys = (prefix: string, nextReplicas: string, count: number) =>
    Array.from({ length: 1_000 }, (_, nth) => key(prefix + nth))
      .filter((each) => [1, 2].every((id) => current?.preferenceList(each, 3).includes(nodeId(id))))
      .filter((each) => next?.preferenceList(each, 3).toSorted().join() === nextReplicas)
      .slice(0, count);
  const [early, late] = [findKeys('a', '1,3,4', 1), findKeys('b', '1,4,5', 2 * WINDOW)];
  const puts = [...early, ...late].map(
    (each): LogEntry => ({ kind: 'put', record: { key: each, version: VERSION, value: 'v' } }),
  );
  const first: LogEntry = { kind: 'epoch', epoch: epochOf(1, [1, 2, 3, 4, 5]), anew: false };
  const one = new AgreedNode([first, ...puts], [1, 2, 3, 4, 5], { offersAtOnce: WINDOW, tokensPerNode: 16 });
  one.start();
  one.admit(2, 5);
  one.adopt(pending);
  const offered = handOver(one, [5]);
  t.true(offered(4).size < late.length, 'n4 was skipped for later keys');
  t.false(isDone(one), 'only n1 has the early key');
  one.receive(4, { kind: 'offered', held: early.map((each) => held(each)), wanted: [] });
  t.true(isDone(one));
});
