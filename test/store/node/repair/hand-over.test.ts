import test from 'ava';
import { type Key, key, nodeId } from '../../../../src/base/model/ids.ts';
import type { KeyVersion } from '../../../../src/base/model/version.ts';
import type { LogEntry } from '../../../../src/store/node/log-entry.ts';
import { KEYS_PER_PLANNING_STEP } from '../../../../src/store/node/repair/stabilizer.ts';
import { createTimerId } from '../../../../src/store/node/timer.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { epochOf } from '../ownership/epochs.ts';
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

test('a node with many keys plans in several steps, and offers every key before it reports', (t) => {
  const keys = Array.from({ length: KEYS_PER_PLANNING_STEP + 5 }, (_, nth) => key(`many${nth}`));
  const one = createOwner(
    keys.map((each) => ({ kind: 'put', record: { key: each, version: VERSION, value: 'v' } })),
  );
  t.deepEqual(offers(one.elapse(STABILIZE)), []);
  t.false(isDone(one));
  const offered = new Set<Key>();
  for (let step = 0; step < keys.length && !isDone(one); step += 1) {
    one.now += 1000;
    const entries = offers(one.elapse(STABILIZE)).filter(({ to }) => to === 4);
    for (const entry of entries) offered.add(entry.key);
    const confirmed = entries.map((entry) => held(entry.key));
    for (const from of [3, 4])
      one.receive(from, { kind: 'offered', held: confirmed, wanted: [], inEpoch: 2 });
  }
  t.true(isDone(one));
  t.is(offered.size, keys.length + 1);
});
