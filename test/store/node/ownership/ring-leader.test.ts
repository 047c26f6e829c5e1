import test from 'ava';
import { type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { tick, ticks } from '../../../../src/base/model/time.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import { Ring } from '../../../../src/store/node/core/ring/ring.ts';
import type { Epoch } from '../../../../src/store/node/ownership/epoch.ts';
import { cancelChange } from '../../../../src/store/node/ownership/next-epoch.ts';
import type { RingChangeRequest } from '../../../../src/store/node/ownership/ring-change-request.ts';
import { isInPendingChange } from '../../../../src/store/node/ownership/ring-change-request.ts';
import { RingLeader } from '../../../../src/store/node/ownership/ring-leader.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { plainMembers } from '../plain-members.ts';
import { epochOf } from './epochs.ts';
import { createHeadroom } from './reports.ts';

const SETTINGS = {
  ...DRILL,
  ringIntervalTicks: ticks(10),
  evictAfterTicks: ticks(100),
  joinPatienceTicks: ticks(50),
};
const UNCHANGING = epochOf(1, [1, 2, 3, 4]);
const PENDING = epochOf(2, [1, 2, 3, 4], [1, 2, 3, 4, 5]);

const join = (node: number, replaces?: number): RingChangeRequest => ({
  kind: 'join',
  node: nodeId(node),
  seat: DEFAULT_SEAT,
  ...(replaces === undefined ? {} : { replaces: [nodeId(replaces)] }),
});
const leave = (node: number): RingChangeRequest => ({ kind: 'leave', node: nodeId(node), epoch: 2 });
const lost = (node: number): RingChangeRequest => ({
  kind: 'leave',
  node: nodeId(node),
  epoch: 2,
  lost: true,
});

/** A ring leader that observed an epoch from tick 0 to `until`; the `absent` nodes were down all the time. */
function createLeader(epoch: Epoch, { absent = [], requests = [], until = 0 }: Observations = {}) {
  const away = new Set(absent);
  const leader = new RingLeader(SETTINGS, (node) => !away.has(node), createHeadroom({}));
  updateLeader(leader, epoch, tick(0));
  for (const wish of requests) leader.addRequest(wish, tick(until));
  updateLeader(leader, epoch, tick(until));
  const ring = new Ring(plainMembers(epoch.owners.map(({ id }) => id)), 16);
  return { leader, decide: () => leader.planNextEpoch(epoch, ring, tick(until)) };
}

interface Observations {
  readonly absent?: readonly number[];
  readonly requests?: readonly RingChangeRequest[];
  readonly until?: number;
}

const namesOf = (of: Epoch['target']) => of?.map(({ id }) => Number(id));

const PLANS: Readonly<Record<string, readonly [Epoch, Observations, readonly number[] | undefined]>> = {
  'without requests no change is planned': [UNCHANGING, {}, undefined],
  'all requests to join are combined into one change': [
    UNCHANGING,
    { requests: [join(6), join(5)] },
    [1, 2, 3, 4, 5, 6],
  ],
  'a node that replaces another one joins in its place': [
    UNCHANGING,
    { requests: [join(5, 2)] },
    [1, 3, 4, 5],
  ],
  'nodes can join and leave in the same change': [
    UNCHANGING,
    { requests: [leave(1), join(5)] },
    [2, 3, 4, 5],
  ],
  'a request to remove a node that is no owner does not undo its joining': [
    UNCHANGING,
    { requests: [join(5), leave(5)] },
    [1, 2, 3, 4, 5],
  ],
  'an owner that is absent for a short time stays': [UNCHANGING, { absent: [3], until: 99 }, undefined],
  'an owner that is absent for too long is removed': [UNCHANGING, { absent: [3], until: 100 }, [1, 2, 4]],
  'absence does not shrink the ring below the replication factor': [
    epochOf(1, [1, 2, 3]),
    { absent: [3], until: 500 },
    undefined,
  ],
  'a requested removal counts toward that limit': [
    UNCHANGING,
    { absent: [3], until: 500, requests: [leave(4)] },
    [1, 2, 3],
  ],
  'an absent owner is removed once another node joins': [
    epochOf(1, [1, 2, 3]),
    { absent: [3], until: 500, requests: [join(4)] },
    [1, 2, 4],
  ],
  'the last owners are never removed': [epochOf(1, [3]), { absent: [3], until: 500 }, undefined],
  'no change is planned while another one is pending': [PENDING, { requests: [join(6)] }, undefined],
};

for (const [title, [epoch, seen, target]] of Object.entries(PLANS)) {
  test(title, (t) => {
    t.deepEqual(namesOf(createLeader(epoch, seen).decide()?.target), target && [...target]);
  });
}

const CONTROLLED_CHANGES: Readonly<
  Record<string, readonly [Epoch, Observations, Partial<Epoch> | undefined]>
> = {
  'a change is undone when a joining node is absent for too long': [
    PENDING,
    { absent: [5], until: 50 },
    { number: 3 },
  ],
  'a joining node may be absent for a short time': [PENDING, { absent: [5], until: 49 }, undefined],
  'the absence of an owner does not undo a change': [PENDING, { absent: [4], until: 90 }, undefined],
};

for (const [title, [epoch, seen, next]] of Object.entries(CONTROLLED_CHANGES)) {
  test(title, (t) => {
    const decided = createLeader(epoch, seen).decide();
    if (next === undefined) t.is(decided, undefined);
    else t.like(decided, next);
    if (next?.target === undefined && next?.paused === undefined) t.is(decided?.target, undefined);
  });
}

test('the ring leader is the first owner that is up', (t) => {
  t.is(createLeader(UNCHANGING).leader.findLeader(UNCHANGING), nodeId(1));
  t.is(createLeader(UNCHANGING, { absent: [1, 2] }).leader.findLeader(UNCHANGING), nodeId(3));
  t.is(createLeader(UNCHANGING, { absent: [1, 2, 3, 4] }).leader.findLeader(UNCHANGING), undefined);
});

test('a request that is not repeated is dropped after eight rounds', (t) => {
  const { leader, decide } = createLeader(UNCHANGING, { requests: [join(5)] });
  updateLeader(leader, UNCHANGING, tick(80));
  t.truthy(decide());
  updateLeader(leader, UNCHANGING, tick(81));
  t.is(decide(), undefined);
});

test('a change is completed when two of three old replicas of each range have sent their records', (t) => {
  const { leader, decide } = createLeader(PENDING);
  const outcomes = [1, 2, 3].map((id) => {
    leader.recordHandOver(nodeId(id), { kind: 'reported', epoch: 2 });
    return namesOf(decide()?.owners);
  });
  // With four owners, each range lacks one of them: two owners are not enough for the ranges of the other two.
  t.deepEqual(outcomes, [undefined, undefined, [1, 2, 3, 4, 5]]);
  t.deepEqual(leader.ownersHandingOver(PENDING), [nodeId(4)]);
});

test('cancelling the removal of an absent owner restarts its time-out', (t) => {
  const { leader } = createLeader(UNCHANGING, { absent: [3], until: 100 });
  const ring = new Ring(plainMembers([1, 2, 3, 4]), 16);
  const evicting = leader.planNextEpoch(UNCHANGING, ring, tick(100));
  const stays = evicting && cancelChange(evicting);
  t.deepEqual(namesOf(stays?.owners), [1, 2, 3, 4]);
  if (stays === undefined) return;
  updateLeader(leader, stays, tick(110));
  t.is(leader.planNextEpoch(stays, ring, tick(209)), undefined);
  t.deepEqual(namesOf(leader.planNextEpoch(stays, ring, tick(210))?.target), [1, 2, 4]);
});

test('records that an owner sent in an earlier epoch do not count in this one', (t) => {
  const { leader, decide } = createLeader(PENDING);
  for (const id of [1, 2, 3, 4]) leader.recordHandOver(nodeId(id), { kind: 'reported', epoch: 1 });
  t.is(decide(), undefined);
  t.deepEqual(leader.ownersHandingOver(PENDING).map(Number), [1, 2, 3, 4]);
});

test('a paused change is not completed', (t) => {
  const halted: Epoch = { ...PENDING, paused: true };
  const { leader, decide } = createLeader(halted);
  for (const id of [1, 2, 3, 4]) leader.recordHandOver(nodeId(id), { kind: 'reported', epoch: 2 });
  t.is(decide(), undefined);
});

test('a change is not completed while one range lacks replicas that have sent their records', (t) => {
  const group = [1, 2, 3, 4, 5, 6, 7, 8];
  const epoch = epochOf(2, group, [...group, 9]);
  const { leader, decide } = createLeader(epoch);
  const report = (ids: readonly number[]) =>
    ids
      .map((id): NodeId => nodeId(id))
      .map((id) => leader.recordHandOver(id, { kind: 'reported', epoch: 2 }));
  report([1, 2, 3, 4, 5]);
  t.is(decide(), undefined, 'some key has two of 6, 7 and 8 for replicas');
  report([6, 7]);
  t.truthy(decide());
});

test('if fewer than two replicas of a range are left, all of them must send their records', (t) => {
  const epoch = epochOf(2, [1, 2, 3, 4], [1, 2]);
  const { leader, decide } = createLeader(epoch, { absent: [3, 4], requests: [lost(3), lost(4)] });
  t.deepEqual(leader.lostOwners(epoch), [nodeId(3), nodeId(4)]);
  leader.recordHandOver(nodeId(1), { kind: 'reported', epoch: 2 });
  t.is(decide(), undefined, 'n2 is left of some range');
  leader.recordHandOver(nodeId(2), { kind: 'reported', epoch: 2 });
  t.truthy(decide());
  t.true(leader.countEndangeredArcs(epoch, new Ring(plainMembers([1, 2, 3, 4]), 16)) > 0);
});

test('a change is rolled back if so many future owners are lost that a key has no quorum', (t) => {
  const { decide } = createLeader(PENDING, { absent: [3, 4], requests: [lost(3), lost(4)] });
  t.like(decide(), { number: 3, target: undefined, owners: PENDING.owners });
});

test('only an owner that is down and declared lost counts as lost', (t) => {
  const { leader } = createLeader(PENDING, { absent: [3], requests: [lost(4), leave(3)] });
  t.deepEqual(leader.lostOwners(PENDING), []);
  t.is(leader.countEndangeredArcs(PENDING, new Ring(plainMembers([1, 2, 3, 4]), 16)), 0);
});

test('the report that a node is lost is repeated until the node is no owner any more', (t) => {
  const gone = epochOf(2, [1, 2, 3], [1, 2]);
  t.true(isInPendingChange(leave(3), gone));
  t.false(isInPendingChange(lost(3), gone));
});

test('a request whose change was undone is repeated', (t) => {
  const { leader } = createLeader(UNCHANGING, { requests: [join(5)] });
  const ring = new Ring(plainMembers([1, 2, 3, 4]), 16);
  t.truthy(leader.planNextEpoch(UNCHANGING, ring, tick(10)));
  updateLeader(leader, PENDING, tick(20));
  t.is(leader.planNextEpoch(epochOf(3, [1, 2, 3, 4]), ring, tick(30)), undefined);
});

test('a request counts as pending if the pending change fulfils it', (t) => {
  t.true(isInPendingChange(join(5), PENDING));
  t.false(isInPendingChange(leave(5), PENDING));
  t.false(isInPendingChange(join(6), PENDING));
  t.false(isInPendingChange(join(5), UNCHANGING));
});

/** What `Ownership` does with the leader in each interval. */
function updateLeader(leader: RingLeader, ...epochAndNow: Parameters<RingLeader['updateAbsences']>): void {
  leader.updateAbsences(...epochAndNow);
  leader.pruneRequests(...epochAndNow);
}
