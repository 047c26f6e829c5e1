import test from 'ava';
import { type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { ticks } from '../../../../src/base/model/time.ts';
import { LAN, resolveSettings } from '../../../../src/store/node/profiles.ts';
import { getCycleTicks, getSettlingTicks } from '../../../../src/store/node/repair/comparison-cycle.ts';
import { ComparisonSchedule } from '../../../../src/store/node/repair/comparison-schedule.ts';

const SELF = nodeId(5);

/** Node 5 of a cluster, which shares keys with the nodes 7 and 8. */
function createSchedule(size: number) {
  const others = Array.from({ length: size }, (_, index) => nodeId(index + 1)).filter((id) => id !== SELF);
  const down = new Set<number>();
  const incarnations = new Map<number, number>();
  const schedule = new ComparisonSchedule(LAN, {
    self: SELF,
    others,
    isUp: (id) => !down.has(id),
    getIncarnation: (id) => incarnations.get(id) ?? 1,
  });
  const takeExtra = (busy?: number): NodeId | undefined =>
    schedule.takeExtraTurn([7, 8].map(nodeId), (id) => id === busy);
  return { schedule, others, down, incarnations, takeExtra };
}

test('a cycle is one interval up to ten nodes, and grows with each further node', (t) => {
  const cycles = [0, 2, 9, 10, 99].map((peerCount) => getCycleTicks(LAN, peerCount));
  t.deepEqual(cycles, [6_000, 6_000, 6_000, 6_660, 65_934]);
});

test('a stated interval is the cycle of any cluster', (t) => {
  const settings = resolveSettings({ profile: 'lan', settings: { antiEntropyIntervalTicks: ticks(6_000) } });
  t.is(getCycleTicks(settings, 199), 6_000);
});

test('a tombstone settles for 72 s and two cycles, and a short life cuts off no cycle of a large cluster', (t) => {
  t.deepEqual([getSettlingTicks(LAN, 2), getSettlingTicks(LAN, 9)], [96_000, 180_000]);
  for (const peerCount of [10, 99, 999]) {
    const cycle = getCycleTicks(LAN, peerCount);
    t.true(getSettlingTicks(LAN, peerCount) >= 72_000 + 2 * cycle);
    t.true(getSettlingTicks({ ...LAN, hintLifeTicks: ticks(12_000) }, peerCount) >= 2 * cycle);
  }
});

test('every peer has its regular turn within a cycle, however often others are preferred', (t) => {
  const { schedule, others, takeExtra } = createSchedule(40);
  const turns = others.map(() => {
    schedule.prefer(nodeId(7));
    t.is(takeExtra(), nodeId(7));
    return schedule.takeRegularTurn();
  });
  t.deepEqual(turns, [...others.slice(4), ...others.slice(0, 4)]);
  t.true(turns.length * schedule.getDelay({ hasLostKeys: false }) <= getCycleTicks(LAN, others.length));
});

test('a peer with shared keys gets one extra turn when it is back, and others get none', (t) => {
  const { down, takeExtra } = createSchedule(40);
  down.add(7).add(9);
  t.is(takeExtra(), undefined);
  down.clear();
  t.deepEqual([takeExtra(), takeExtra()], [nodeId(7), undefined]);
});

test('a peer that has restarted unnoticed gets its extra turn after the comparison in progress', (t) => {
  const { incarnations, takeExtra } = createSchedule(40);
  takeExtra();
  incarnations.set(8, 2);
  t.deepEqual([takeExtra(8), takeExtra(), takeExtra()], [undefined, nodeId(8), undefined]);
});

test('preferred peers are served in the order in which they began to wait', (t) => {
  const { schedule, takeExtra } = createSchedule(40);
  for (const id of [30, 99, 20, 30]) schedule.prefer(nodeId(id));
  t.deepEqual([takeExtra(), takeExtra(), takeExtra()], [nodeId(30), nodeId(20), undefined]);
});

test('ten nodes have no extra turns', (t) => {
  t.deepEqual(
    [createSchedule(10).schedule.hasExtraTurns, createSchedule(11).schedule.hasExtraTurns],
    [false, true],
  );
});

test('a node with lost keys turns to all peers within one interval', (t) => {
  t.is(createSchedule(201).schedule.getDelay({ hasLostKeys: true }), ticks(30));
});
