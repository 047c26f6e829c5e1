import test from 'ava';
import { chooseScale, listIntervals } from '../../../src/cluster/dashboard/fault-timeline.ts';
import { type Fault, trackFaults } from '../../../src/cluster/dashboard/faults.ts';
import type { ClusterState, ClusterUpdate, NodeFault } from '../../../src/cluster/dashboard/updates.ts';
import { processes, self } from './cluster-state.ts';

const ALL = [1, 2, 3];
const calm = new Map(ALL.map((node) => self(node, ALL)));
const up = processes(['online'], ['online'], ['online']);

/** Follows a cluster from sight to sight, a second apart. */
function follow(sights: readonly ClusterState[], begin = 0): readonly Fault[] {
  return sights.reduce<readonly Fault[]>(
    (faults, seen, nth) => trackFaults(faults, begin + nth, seen, begin),
    [],
  );
}

/** A pause of n3 from second 1 on. */
const pause = (until: number | null): NodeFault => ({
  node_id: 3,
  kind: 'paused',
  since: 1_000,
  until: until === null ? null : until * 1_000,
});
const hurt = (update: ClusterUpdate, until: number | null): ClusterUpdate => ({
  ...update,
  faults: [pause(until)],
});

test('a pause is noticed when all others suspect or have removed the node, and settled when all agree and no hint is left', (t) => {
  const paused = hurt(processes(['online'], ['online'], ['paused']), null);
  const back = hurt(up, 4);
  const half = new Map([self(1, ALL), self(2, [1, 2], { suspected: [3] }), self(3, ALL)]);
  const all = new Map([self(1, [1, 2], { hints: 1 }), self(2, [1, 2], { suspected: [3] }), self(3, ALL)]);
  const owing = new Map([self(1, ALL, { hints: 1 }), self(2, ALL), self(3, ALL)]);
  const older = new Map([self(1, ALL, { epoch: 2 }), self(2, ALL), self(3, ALL)]);
  const found = follow([
    { update: up, statuses: calm },
    { update: paused, statuses: calm },
    { update: paused, statuses: half },
    { update: paused, statuses: all },
    { update: back, statuses: all },
    { update: back, statuses: owing },
    { update: back, statuses: older },
    { update: back, statuses: calm },
  ]);
  t.deepEqual(found, [
    { node: 3, kind: 'paused', beganAt: 1, isObserved: true, detectedAt: 3, resumedAt: 4, recoveredAt: 7 },
  ]);
});

test('a fault is detected by the nodes that answer, although another one is frozen', (t) => {
  t.like(follow([{ update: hurt(up, null), statuses: new Map([self(1, [1])]) }], 1), [{ detectedAt: 1 }]);
});

test('a fault that began before the page was opened has its start time, but no time of notice', (t) => {
  const paused = hurt(processes(['online'], ['online'], ['paused']), null);
  const suspecting = new Map([self(1, [1, 2]), self(2, [1, 2]), self(3, ALL)]);
  const seen = { update: paused, statuses: suspecting };
  t.like(follow([seen, seen], 900), [
    { beganAt: 1, isObserved: false, detectedAt: undefined, recoveredAt: undefined },
  ]);
});

test('faults of one kind and one minute are one stretch of the band, which names all their nodes', (t) => {
  const fault = (node: number, at: number, resumedAt?: number) =>
    ({
      node,
      kind: 'paused',
      beganAt: at,
      resumedAt,
      isObserved: false,
      detectedAt: undefined,
      recoveredAt: undefined,
    }) as const;
  t.deepEqual(listIntervals([fault(1, 905), fault(4, 900), fault(2, 100, 110)], 1000), [
    { startEvent: 0, from: 100, to: 110, text: 'n2 paused' },
    { startEvent: 1, from: 900, to: 1000, text: 'n1 n4 paused' },
  ]);
});

test('the band is as short as its oldest fault allows, and an hour at most', (t) => {
  const faults = follow([{ update: hurt(up, 4), statuses: calm }]);
  t.deepEqual(
    [30, 200, 800, 5_000].map((now) => chooseScale(faults, now).span),
    [120, 300, 900, 3_600],
  );
  t.is(chooseScale([], 5_000).span, 120);
});
