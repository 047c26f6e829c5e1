/** The grading rubric for the classic key-value testcases. Shared by `Grader` and `CourseGrader`. */

import {
  type ClaimResult,
  createGradedRow,
  createUngradableRow,
  type PointsRow,
} from '../../../check/points-table.ts';
import type { ExpectedResults } from './judge-operation.ts';

/** One graded requirement, called a claim. */
export interface StoreClaim {
  /** Identifies the requirement in JSON and in the keys of failures, so it must not change. */
  readonly claim: string;
  readonly points: number;
  /** Returns true if a cluster of this size is large enough to test the requirement. */
  readonly gradable: (nodeCount: number) => boolean;
  /** The required cluster size as text, such as `3 nodes`. */
  readonly needs: string;
}

/** One graded step of the READ or UPDATE testcase: a single operation and its expected results. */
export interface GradedStep extends StoreClaim {
  /** The tick of the operation, before adding `getStartDelay`. */
  readonly tick: number;
  /** The tick at which the next step starts. Stray results before then count against this step. */
  readonly endTick: number;
  /** Whether the operation targets a key that was created earlier, or `INVALID_KEY`. */
  readonly key: 'created' | 'invalid';
  /** For `Grader`. */
  readonly expect: (nodeCount: number) => ExpectedResults;
  /** For `CourseGrader`: how many lines, the coordinator's included, must report which result. */
  readonly courseLines: { readonly result: 'success' | 'fail'; readonly allowedCounts: readonly number[] };
}

/** Number of replicas of each key. */
export const REPLICAS = 3;
/** Number of replicas that a read or write needs to succeed. */
export const QUORUM = 2;

/** Expects the coordinator, and any of these numbers of replicas, to log the same result. */
function expectAll(replicaCounts: readonly number[], result: 'success' | 'fail'): ExpectedResults {
  return { replicaResult: result, replicaCounts, coordinatorResult: result };
}

/** Expects this result from every replica, as when all nodes are up. */
export function expectFromAllReplicas(result: 'success' | 'fail', nodeCount: number): ExpectedResults {
  return expectAll([Math.min(REPLICAS, nodeCount)], result);
}

function needsNodes(nodeCount: number): Pick<StoreClaim, 'gradable' | 'needs'> {
  return { gradable: (size) => size >= nodeCount, needs: `${nodeCount} nodes` };
}

// The failure schedule of READ and UPDATE. A failure is skipped in clusters smaller than `minNodes`.
const ONE_REPLICA = { tick: 175, count: 1, minNodes: 3 } as const;
const TWO_REPLICAS = { tick: 225, count: 2, minNodes: 4 } as const;
const NON_REPLICA = { tick: 285, count: 1, minNodes: 7 } as const;
const FAILURES = [ONE_REPLICA, TWO_REPLICAS, NON_REPLICA];
/** The tick of the operation that expects the lost copies to be restored. */
const RESTORED_TICK = 275;

/** Returns the scheduled failure tick of each node that has failed by `tick`, in a cluster of `nodeCount`. */
export function listFailureTicks(nodeCount: number, tick: number): readonly number[] {
  return FAILURES.filter((failure) => failure.tick <= tick && nodeCount >= failure.minNodes).flatMap(
    (failure) => Array.from({ length: failure.count }, () => failure.tick),
  );
}

/** Returns the number of nodes that are still up after all failures. */
function countLiveAtEnd(nodeCount: number): number {
  return nodeCount - listFailureTicks(nodeCount, NON_REPLICA.tick).length;
}

/**
 * Returns the expected results for the operation on `INVALID_KEY`. The last node to fail may be one of its
 * replicas. The log does not say, so either two or three replicas may answer.
 */
function expectInvalid(nodeCount: number): ExpectedResults {
  const replicaCounts =
    nodeCount >= NON_REPLICA.minNodes ? [2, REPLICAS] : [Math.min(REPLICAS, countLiveAtEnd(nodeCount))];
  return expectAll(replicaCounts, 'fail');
}

export interface RubricOptions {
  /** Whether a coordinator may ask a quorum before it writes, and so never send the update that must fail. */
  readonly allowsTwoPhases?: boolean;
  /** Whether a read may ask only a quorum, and the third replica if it needs to. */
  readonly allowsQuorumReads?: boolean;
  /** Whether half of the nodes may fail in the lossy testcase, as a `.conf` file may ask. The course fails one. */
  readonly allowsHalfFailed?: boolean;
}

/** Returns the six graded steps of READ or UPDATE, worth 40 points in total. See docs/reference/grading.md. */
export function listGradedSteps(
  verb: 'read' | 'update',
  { allowsTwoPhases, allowsQuorumReads }: RubricOptions = {},
): readonly GradedStep[] {
  const operationName = verb === 'read' ? 'a read' : 'an update';
  // The course's scripts accept a quorum of replicas as well as all three.
  const quorumOrAll = [QUORUM + 1, REPLICAS + 1];
  const orQuorum = (expected: ExpectedResults): ExpectedResults =>
    verb === 'read' && allowsQuorumReads && expected.replicaCounts.includes(REPLICAS)
      ? { ...expected, replicaCounts: [QUORUM, REPLICAS] }
      : expected;
  return [
    {
      claim: `${operationName} succeeds when all nodes are up`,
      points: 3,
      ...needsNodes(2),
      key: 'created',
      tick: 150,
      endTick: ONE_REPLICA.tick,
      expect: (nodeCount) => orQuorum(expectFromAllReplicas('success', nodeCount)),
      courseLines: { result: 'success', allowedCounts: quorumOrAll },
    },
    {
      // TERTIARY is the assignment's name for the third replica of a key.
      claim: `${operationName} succeeds when one of three replicas is down`,
      points: 9,
      ...needsNodes(ONE_REPLICA.minNodes),
      key: 'created',
      tick: ONE_REPLICA.tick,
      endTick: TWO_REPLICAS.tick,
      expect: () => expectAll([2], 'success'),
      courseLines: { result: 'success', allowedCounts: [3] },
    },
    {
      claim: `${operationName} fails when two of three replicas are down`,
      points: 9,
      ...needsNodes(TWO_REPLICAS.minNodes),
      key: 'created',
      tick: TWO_REPLICAS.tick,
      endTick: RESTORED_TICK,
      expect: () => ({
        replicaResult: 'success',
        replicaCounts: verb === 'update' && allowsTwoPhases ? [0, 1] : [1],
        coordinatorResult: 'fail',
      }),
      courseLines: { result: 'fail', allowedCounts: [1] },
    },
    {
      claim: `${operationName} succeeds again after the replicas are restored`,
      points: 10,
      ...needsNodes(5),
      key: 'created',
      tick: RESTORED_TICK,
      endTick: NON_REPLICA.tick,
      // Three nodes have failed by now.
      expect: (nodeCount) => orQuorum(expectFromAllReplicas('success', nodeCount - 3)),
      courseLines: { result: 'success', allowedCounts: quorumOrAll },
    },
    {
      claim: `${operationName} succeeds after a non-replica crashes`,
      points: 6,
      ...needsNodes(NON_REPLICA.minNodes),
      key: 'created',
      tick: NON_REPLICA.tick,
      endTick: Number.POSITIVE_INFINITY,
      expect: () => orQuorum(expectAll([REPLICAS], 'success')),
      courseLines: { result: 'success', allowedCounts: quorumOrAll },
    },
    {
      claim: `${operationName} fails for a key that was never created`,
      points: 3,
      gradable: (nodeCount) => countLiveAtEnd(nodeCount) >= 2,
      needs: '2 live nodes at the end',
      key: 'invalid',
      tick: NON_REPLICA.tick,
      endTick: Number.POSITIVE_INFINITY,
      expect: (nodeCount) => orQuorum(expectInvalid(nodeCount)),
      courseLines: { result: 'fail', allowedCounts: quorumOrAll },
    },
  ];
}

/** The key that the testcases use without ever creating it. */
export const INVALID_KEY = 'invalidKey';
export const CREATED_KEY_COUNT = 100;
export const DELETED_KEY_COUNT = 50;

export const CREATE_CLAIM: StoreClaim = {
  ...needsNodes(2),
  claim: `each of ${CREATED_KEY_COUNT} keys is created at every replica`,
  points: 3,
};

export const DELETE_CLAIM: StoreClaim = {
  ...needsNodes(2),
  claim: `each of ${DELETED_KEY_COUNT} keys is deleted at every replica`,
  points: 3,
};

export const INVALID_DELETE_CLAIM: StoreClaim = {
  ...needsNodes(2),
  claim: 'a delete of a key that was never created fails',
  points: 4,
};

/** Returns the row for a requirement. Calls `judge` only if the cluster is large enough. */
export function gradeClaim(
  { claim, points, gradable, needs }: StoreClaim,
  nodeCount: number,
  judge: () => ClaimResult,
): PointsRow {
  if (gradable(nodeCount)) return createGradedRow(claim, points, judge());
  return createUngradableRow(claim, points, `needs ${needs}, the group has ${nodeCount}`);
}
