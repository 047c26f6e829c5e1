import test from 'ava';
import { type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { type KeyQuorum, RingQuorum } from '../../../../src/store/node/core/ring/key-quorum.ts';
import { majorityOfReplicas } from '../../../../src/store/node/ownership/owner-count.ts';
import { JointQuorum } from '../../../../src/store/node/ring/joint-ring.ts';

/** Replicas of one key in one ring. */
const part = (ids: readonly number[]) => new RingQuorum(ids.map(nodeId), majorityOfReplicas(3, ids.length));

const electorate = (current: readonly number[], next?: readonly number[]): KeyQuorum =>
  next === undefined ? part(current) : new JointQuorum(part(current), part(next));

/** The decision if these replicas have succeeded, these are lost, and all others are silent. */
function decide(by: KeyQuorum, succeeded: readonly NodeId[], lost: readonly NodeId[] = []) {
  if (by.isReachedBy(succeeded)) return 'met';
  return by.isImpossibleWithout(lost) ? 'impossible' : 'waiting';
}

/** All subsets of n1 … n6, as identities. */
const SETS = Array.from({ length: 64 }, (_, mask) =>
  [1, 2, 3, 4, 5, 6].filter((id) => (mask >> (id - 1)) & 1).map(nodeId),
);

/** Sets of replicas that matter: all of one to three of n1 … n6. */
const RINGS = SETS.filter(({ length }) => length >= 1 && length <= 3);

test('every decision during a ring change overlaps with those before and after it', (t) => {
  let pairs = 0;
  // Except for the names of nodes, the first ring is 1, 12 or 123.
  for (const before of [[1], [1, 2], [1, 2, 3]].map((ids) => ids.map(nodeId))) {
    for (const after of RINGS) {
      const pending = SETS.filter((set) => electorate(before, after).isReachedBy(set));
      for (const alone of [before, after]) {
        for (const set of SETS.filter((some) => electorate(alone).isReachedBy(some))) {
          pairs += pending.length;
          if (pending.some((other) => !other.some((node) => set.includes(node) && alone.includes(node))))
            t.fail(`${before} to ${after}: ${set} decides in ${alone} and meets nobody`);
        }
      }
    }
  }
  t.true(pairs > 10_000);
});

test('replicas that refuse know all earlier decisions, and the others have no quorum without them', (t) => {
  for (const before of [[1], [1, 2], [1, 2, 3]].map((ids) => ids.map(nodeId))) {
    const needed = before.length - majorityOfReplicas(3, before.length) + 1;
    const old = electorate(before);
    for (const refusing of SETS.filter(
      (set) => set.filter((node) => before.includes(node)).length >= needed,
    )) {
      t.true(old.isImpossibleWithout(refusing));
      for (const decided of SETS.filter((set) => old.isReachedBy(set)))
        t.true(decided.some((node) => refusing.includes(node)));
    }
  }
});

test('during a ring change a quorum needs both rings, and is impossible if either has none', (t) => {
  const both = electorate([1, 2, 3], [2, 3, 4]);
  const decision = (succeeded: readonly number[], lost: readonly number[] = []) =>
    decide(both, succeeded.map(nodeId), lost.map(nodeId));
  t.is(decision([1, 2]), 'waiting');
  t.is(decision([2, 3]), 'met');
  t.is(decision([1, 2, 4]), 'met');
  t.is(decision([1, 2], [3, 4]), 'impossible');
  t.is(decision([], [1]), 'waiting');
});

test('a decision is reached, impossible or open according to the replies in each ring', (t) => {
  for (const after of RINGS) {
    const both = electorate([1, 2, 3], after);
    const hasMajority = (ring: readonly number[], nodes: readonly number[]) =>
      2 * ring.filter((node) => nodes.includes(node)).length > ring.length;
    for (const set of SETS) {
      const isReached = hasMajority([1, 2, 3], set) && hasMajority(after, set);
      const others = both.replicas.filter((node) => !set.includes(node));
      t.is(decide(both, set) === 'met', isReached);
      t.is(decide(both, others, set) === 'impossible', !both.isReachedBy(others));
    }
  }
});

test('all replicas of both rings are asked once, those in effect first', (t) => {
  t.deepEqual(electorate([3, 1, 2], [4, 1, 3]).replicas.map(Number), [3, 1, 2, 4]);
});
