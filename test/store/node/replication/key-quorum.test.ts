import test from 'ava';
import { type NodeId, nodeId } from '../../../../src/base/model/ids.ts';
import { majorityOfReplicas } from '../../../../src/store/node/ownership/owner-count.ts';
import { KeyQuorum, type ReplyState } from '../../../../src/store/node/replication/key-quorum.ts';

/** Replicas of one key in one ring. */
const part = (ids: readonly number[]) => ({
  replicas: ids.map(nodeId),
  needed: majorityOfReplicas(3, ids.length),
});

const electorate = (...rings: readonly (readonly number[])[]) => new KeyQuorum(rings.map(part));

/** The decision if these replicas have succeeded, these are lost, and all others are silent. */
function decide(by: KeyQuorum, succeeded: readonly NodeId[], lost: readonly NodeId[] = []) {
  const stanceOf = (node: NodeId): ReplyState =>
    succeeded.includes(node) ? 'success' : lost.includes(node) ? 'removed' : 'awaited';
  return by.decide(by.replicas.map(stanceOf));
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
    for (const set of SETS) {
      t.is(decide(both, set) === 'met', both.isReachedBy(set));
      t.is(decide(both, [], set) === 'impossible', both.isImpossibleWithout(set));
    }
  }
});

test('all replicas of both rings are asked once, those in effect first', (t) => {
  t.deepEqual(electorate([3, 1, 2], [4, 1, 3]).replicas.map(Number), [3, 1, 2, 4]);
});
