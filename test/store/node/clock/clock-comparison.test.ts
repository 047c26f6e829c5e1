import test from 'ava';
import { type Operation, UNAVAILABLE } from '../../../../src/base/model/operation.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import type { ClockStatus } from '../../../../src/store/node/clock/wall-clock.ts';
import { TIMERS } from '../../../../src/store/node/timer.ts';
import { AgreedNode } from '../ownership/agreed-node.ts';
import { epochOf } from '../ownership/epochs.ts';
import { kinds, replies, sends } from '../recorded-effects.ts';
import { recordAt, SOME_KEY } from '../replication/records.ts';

const PUT = { kind: 'put', key: SOME_KEY, value: 'a' } as const satisfies Operation;

/** Starts node 1 at tick 10 000, with one value that expires. */
function startNode(ownerCount: number, expires = 5_000): AgreedNode {
  const owners = Array.from({ length: ownerCount }, (_, index) => index + 1);
  const record = { ...recordAt(1), expires: tick(expires) };
  const node = new AgreedNode([{ kind: 'put', record }], owners, {
    maxClockSkewTicks: ticks(500),
    replicas: 5,
  });
  node.now = 10_000;
  node.start();
  node.syncDisk();
  return node;
}

/** Lets the nodes from 2 on report dates that differ by `offsets`. */
function compare(node: AgreedNode, offsets: readonly number[], roundTripTicks = 0): void {
  node.now += 300;
  node.elapse(TIMERS.clocks);
  for (const [index, offset] of offsets.entries())
    node.receive(index + 2, {
      kind: 'date',
      askedAt: tick(node.now - roundTripTicks),
      date: tick(node.now + offset),
    });
}

const expires = (node: AgreedNode): boolean => kinds(node.elapse(TIMERS.expiry)).includes('append');
const refuses = (node: AgreedNode, operation: Operation): boolean =>
  replies(node.request(operation)).includes(UNAVAILABLE);

const CASES: readonly (readonly [owners: number, offsets: readonly number[], status: ClockStatus])[] = [
  [1, [], 'confirmed'],
  [2, [500], 'confirmed'],
  [2, [501], 'unconfirmed'],
  [3, [], 'unconfirmed'],
  [3, [0, 900], 'confirmed'],
  [3, [900, 900], 'wrong'],
  [3, [-900, -900], 'wrong'],
  [3, [-900, 900], 'unconfirmed'],
  [4, [0, 900, 900], 'unconfirmed'],
];

for (const [ownerCount, offsets, status] of CASES)
  test(`one clock of ${ownerCount} is ${status} if others differ by [${offsets}]`, (t) => {
    const node = startNode(ownerCount);
    compare(node, offsets);
    t.is(node.node.wallClock.status, status);
    t.is(expires(node), status === 'confirmed');
    t.is(refuses(node, { ...PUT, ttl: ticks(9) }), status !== 'confirmed');
    t.is(refuses(node, PUT), status === 'wrong');
  });

test('a node expires and stamps nothing before its first comparison', (t) => {
  const node = startNode(3);
  t.deepEqual([expires(node), refuses(node, PUT)], [false, true]);
});

test('a slow reply neither confirms a clock nor refutes it', (t) => {
  const node = startNode(3);
  compare(node, [-900, -900], 1_000);
  t.is(node.node.wallClock.status, 'unconfirmed');
});

test('an unconfirmed node neither returns a value that seems expired nor reports it as gone', (t) => {
  const node = startNode(3);
  compare(node, []);
  t.deepEqual(replies(node.request({ kind: 'read', key: SOME_KEY, level: 'one' })), []);
});

test('a clock that leaps expires nothing until the others have leaped too', (t) => {
  const node = startNode(3, 20_000);
  compare(node, [0, 0]);
  node.now += 50_000;
  t.deepEqual([refuses(node, PUT), expires(node)], [true, false]);
  compare(node, [-50_000, -50_000]);
  t.false(expires(node));
  compare(node, [0]);
  t.true(expires(node));
});

test('a node that is cut off stops expiring values in the background', (t) => {
  const node = startNode(3);
  for (const offsets of [[0, 0], [], []]) compare(node, offsets);
  t.deepEqual([node.node.wallClock.status, expires(node)], ['confirmed', false]);
});

test('an unconfirmed node keeps its date out of versions', (t) => {
  const node = startNode(2);
  compare(node, [-9_000]);
  const counters = sends(node.request(PUT)).flatMap(({ message }) =>
    message.kind === 'replicate' ? [message.record.version.counter] : [],
  );
  t.deepEqual(counters, [2]);
});

for (const [owners, offsets, joins] of [
  [[2], [], false],
  [[2], [900], false],
  [[2], [0], true],
  [[2, 3], [0, 900], true],
  [[2, 3, 4], [0, 900, 900], false],
] as const)
  test(`a newcomer ${joins ? 'asks' : 'does not ask'} to join owners whose clocks differ by [${offsets}]`, (t) => {
    const log = [{ kind: 'epoch', epoch: epochOf(3, owners), anew: false }] as const;
    const node = new AgreedNode(log, owners, { maxClockSkewTicks: ticks(500) });
    node.admit(...owners);
    compare(node, offsets);
    t.is(
      sends(node.elapse(TIMERS.ring)).some(({ message }) => message.kind === 'wish'),
      joins,
    );
  });

test('a single node takes a new member in unasked only if their clocks agree', (t) => {
  for (const offset of [0, 900]) {
    const node = startNode(1);
    node.admit(2);
    node.receive(2, { kind: 'date', askedAt: tick(node.now), date: tick(node.now + offset) });
    t.is(refuses(node, PUT), offset === 0, 'writes wait for a node that is about to join');
    node.elapse(TIMERS.ring);
    for (let phase = 0; phase < 3; phase += 1) node.syncDisk();
    t.is(node.node.epoch?.target?.length, offset === 0 ? 2 : undefined);
  }
});

test("a silent owner's old sample confirms no clock that another owner disputes", (t) => {
  const node = startNode(3);
  for (const offsets of [[0, 0], [0], [1_750]]) compare(node, offsets);
  t.is(node.node.wallClock.status, 'unconfirmed');
});

/** Lets an interval pass, in which all owners that are asked reply. Returns how many were asked. */
function replyInTurn(node: AgreedNode, getOffset: (owner: number) => number): number {
  node.now += 50;
  const asked = sends(node.elapse(TIMERS.clocks)).filter(({ message }) => message.kind === 'date-wanted');
  for (const { to } of asked)
    node.receive(to, { kind: 'date', askedAt: tick(node.now), date: tick(node.now + getOffset(to)) });
  return asked.length;
}

test('a confirmed clock among many is compared with nine in each interval, and one wrong owner never unsettles it', (t) => {
  const node = startNode(250);
  t.is(
    replyInTurn(node, () => 0),
    249,
  );
  for (let interval = 0; interval < 60; interval += 1) {
    t.is(
      replyInTurn(node, (owner) => (owner === 100 ? 900 : 0)),
      9,
    );
    t.is(node.node.wallClock.status, 'confirmed');
    t.true(node.now <= node.node.wallClock.freshUntil);
  }
  t.deepEqual(
    node.node.clockSkews.map(({ node: id }) => id as number),
    [100],
  );
});

test('a clock among many that differs from those in turn is compared with all, and found wrong', (t) => {
  const node = startNode(60);
  replyInTurn(node, () => 0);
  t.deepEqual([replyInTurn(node, () => 900), replyInTurn(node, () => 900)], [9, 59]);
  t.is(node.node.wallClock.status, 'wrong');
});
