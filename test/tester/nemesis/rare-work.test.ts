/** The script around an action, on a cluster whose action the tests make up. */

import test from 'ava';
import { createCrashPoint } from '../../../src/tester/nemesis/tried-points.ts';
import { FAILOVER, playMock, readCluster, toCall } from './mock-cluster.ts';

const RECOVERY = 10 * FAILOVER;
const [SWAP, CREATION] = ['rename data', 'create folder'];
const listPoint = (more = {}) => [{ ...createCrashPoint(toCall(SWAP)), waitTicks: 5, ...more }];

function build(kind, crashPoints) {
  const rare = { kind, action: { name: 'compact', host: 1 }, ticks: 10 };
  const plan = { name: 'action-compact', attempt: 1, rare, crashPoints };
  const cluster = readCluster({ db: 'hosts: 3, actions: { compact: ls }', rest: `recovery: ${RECOVERY}` });
  return cluster.build(1, { kinds: [kind], actions: ['compact'], keepsMajority: false, plan });
}

/** @param work returns the points that the action passes, and how long it takes */
function play(kind, crashPoints, work) {
  const ticks: number[] = [];
  const operate = (cluster) => {
    const { points = [], length = 10 } = work(cluster, ticks.push(cluster.tick));
    for (const point of points) cluster.after(5, () => cluster.pass(cluster.hosts[0], point));
    const note = { kind: 'action', phase: 'succeeded' };
    cluster.after(length, () => cluster.emit({ kind: 'noted', node: 1, note }));
  };
  return { ...playMock(build(kind, crashPoints), { operate }), ticks };
}

test('a point that the action misses after a restart is tried again', (t) => {
  const { hits } = play('kill', listPoint({ missCount: 1 }), ({ tick, interpreter }) => ({
    points: tick > (interpreter.context.starts.get(1)?.tick ?? 0) + 6 * FAILOVER ? [SWAP] : [],
  }));
  t.like(hits.rare.points, [{ tried: ['kill'], missCount: 3 }]);
});

test('the pauses before a missed point double, until they exceed the time for recovery', (t) => {
  const { hits, ticks } = play('kill', listPoint({ missCount: 1 }), () => ({}));
  const gaps = ticks.slice(2).map((tick, index) => Math.floor((tick - ticks[index + 1]) / FAILOVER));
  t.deepEqual(gaps, [2, 4, 8]);
  t.like(hits.rare.points, [{ tried: [], missCount: 5 }]);
});

test('only a run after a miss has time for pauses', (t) => {
  const getLength = (missCount) => build('kill', listPoint({ missCount })).heal.at;
  t.true(getLength(undefined) < 2 * RECOVERY);
  t.true(getLength(1) > getLength(undefined) + 2 * RECOVERY);
});

test('of the points that only the first action reaches, those that can destroy data stay listed', (t) => {
  const { rare } = play('kill', [], (_, count) => ({ points: count === 1 ? [SWAP, CREATION] : [] })).hits;
  t.true(rare.points.some(({ name }) => name === SWAP));
  t.deepEqual(rare.unrepeated, [CREATION]);
});

for (const kind of ['partition', 'pause', 'kill'])
  test(`a ${kind} of a peer outlasts the action, but not the time for recovery`, (t) => {
    const measure = (length) => {
      const { outages, ticks, hits } = play(kind, [], (_, count) => (count === 3 ? { length } : {}));
      return [Math.round((outages[0].until - ticks[2]) / FAILOVER), hits.rare.lacksActionInOutage];
    };
    t.deepEqual([10, 5 * FAILOVER, 2 * RECOVERY].map(measure), [
      [1, false],
      [6, false],
      [10, true],
    ]);
  });
