/**
 * The grading rubric for the classic key-value testcases. Shared by the strict `Grader` and the
 * `CourseGrader`.
 */
import type { ExpectedResults } from './judge-operation.ts';
import type { Finding, PointsRow } from './points-table.ts';
import { createGradedRow, createUngradableRow } from './points-table.ts';

/** One graded requirement. */
export interface StoreClaim {
  /** The requirement as it is shown in the points table. */
  readonly claim: string;
  readonly points: number;
  /** Returns true if a cluster of this size is large enough to test the requirement. */
  readonly gradable: (nodeCount: number) => boolean;
  /** The required cluster size as text, such as `3 nodes`. */
  readonly needs: string;
}

/** One graded step of the READ or UPDATE testcase: a single operation and its expected results. */
export interface GradedPart extends StoreClaim {
  /** The tick of the operation, before adding `getStartDelay`. */
  readonly tick: number;
  /** The tick at which the next part starts. Stray results before then count against this part. */
  readonly endTick: number;
  /** Whether the operation targets a key that was created earlier, or `INVALID_KEY`. */
  readonly key: 'created' | 'invalid';
  readonly expect: (nodeCount: number) => ExpectedResults;
}

/** Number of replicas of each key. */
export const REPLICAS = 3;
/** Number of replicas that a read or write needs to succeed. */
export const QUORUM = 2;

/** Expects the coordinator, and any of these numbers of replicas, to log the same result. */
function expectAll(replicaCounts: readonly number[], result: 'success' | 'fail'): ExpectedResults {
  return { replicas: result, counts: replicaCounts, coordinator: result };
}

function requireNodes(nodeCount: number): Pick<GradedPart, 'gradable' | 'needs'> {
  return { gradable: (size) => size >= nodeCount, needs: `${nodeCount} nodes` };
}

/** Expectations for an operation while all nodes are up: every replica logs a result. */
export const WHOLE_GROUP = {
  ...requireNodes(2),
  success: (nodeCount: number): ExpectedResults => expectAll([Math.min(REPLICAS, nodeCount)], 'success'),
  fail: (nodeCount: number): ExpectedResults => expectAll([Math.min(REPLICAS, nodeCount)], 'fail'),
} as const;

const LAST_FAILURE_TICK = 285;
const LAST_FAILURE_MIN_NODES = 7;

/** The failure schedule of READ and UPDATE. A step is skipped in clusters smaller than `minNodes`. */
const FAILURES = [
  { tick: 175, count: 1, minNodes: 3 },
  { tick: 225, count: 2, minNodes: 4 },
  { tick: LAST_FAILURE_TICK, count: 1, minNodes: LAST_FAILURE_MIN_NODES },
] as const;

/** Returns the scheduled failure tick of each node that has failed by `tick`, in a cluster of `nodeCount`. */
export function failTicks(nodeCount: number, tick: number): readonly number[] {
  return FAILURES.filter((failure) => failure.tick <= tick && nodeCount >= failure.minNodes).flatMap(
    (failure) => Array.from({ length: failure.count }, () => failure.tick),
  );
}

/** Returns the number of nodes that are still up after all failures. */
function countLiveAtEnd(nodeCount: number): number {
  return nodeCount - failTicks(nodeCount, LAST_FAILURE_TICK).length;
}

/**
 * Returns the expected results for the operation on `INVALID_KEY`. The last node to fail may be one of its
 * replicas. The log does not say, so either two or three replicas may answer.
 */
function expectInvalid(nodeCount: number): ExpectedResults {
  const replicaCounts =
    nodeCount >= LAST_FAILURE_MIN_NODES ? [2, REPLICAS] : [Math.min(REPLICAS, countLiveAtEnd(nodeCount))];
  return expectAll(replicaCounts, 'fail');
}

/**
 * Returns the six graded parts of READ or UPDATE, worth 40 points in total. See the table in docs/grading.md.
 */
export function listGradedParts(verb: 'read' | 'update'): readonly GradedPart[] {
  const operationName = verb === 'read' ? 'a read' : 'an update';
  const onCreatedKey = { key: 'created' } as const;
  return [
    {
      ...onCreatedKey,
      ...WHOLE_GROUP,
      claim: `in the whole group ${operationName} succeeds at every replica`,
      points: 3,
      tick: 150,
      endTick: 175,
      expect: WHOLE_GROUP.success,
    },
    {
      ...onCreatedKey,
      ...requireNodes(3),
      // TERTIARY is the assignment's name for the third replica of a key.
      claim: `with the TERTIARY failed ${operationName} succeeds at the other two replicas`,
      points: 9,
      tick: 175,
      endTick: 225,
      expect: () => expectAll([2], 'success'),
    },
    {
      ...onCreatedKey,
      ...requireNodes(4),
      claim: `with two of three replicas failed ${operationName} fails, and says so once`,
      points: 9,
      tick: 225,
      endTick: 275,
      expect: () => ({ replicas: 'success', counts: [1], coordinator: 'fail' }),
    },
    {
      ...onCreatedKey,
      ...requireNodes(5),
      claim: `once the copies are restored ${operationName} succeeds again`,
      points: 10,
      tick: 275,
      endTick: 285,
      // Three nodes have failed by now.
      expect: (nodeCount) => expectAll([Math.min(REPLICAS, nodeCount - 3)], 'success'),
    },
    {
      ...onCreatedKey,
      ...requireNodes(7),
      claim: `with a node failed that is no replica ${operationName} succeeds at every replica`,
      points: 6,
      tick: 285,
      endTick: Number.POSITIVE_INFINITY,
      expect: () => expectAll([REPLICAS], 'success'),
    },
    {
      claim: `${operationName} of a key that was never created fails`,
      points: 3,
      tick: 285,
      endTick: Number.POSITIVE_INFINITY,
      key: 'invalid',
      gradable: (nodeCount) => countLiveAtEnd(nodeCount) >= 2,
      needs: '2 live nodes at the end',
      expect: expectInvalid,
    },
  ];
}

/** The key that the testcases use without ever creating it. */
export const INVALID_KEY = 'invalidKey';
/** Number of keys that CREATE creates, and DELETE deletes. */
export const CREATED_KEYS = 100;
export const DELETED_KEYS = 50;

export const CREATE_CLAIM: StoreClaim = {
  ...WHOLE_GROUP,
  claim: `each of ${CREATED_KEYS} keys is created at every replica`,
  points: 3,
};

export const DELETE_CLAIM: StoreClaim = {
  ...WHOLE_GROUP,
  claim: `each of ${DELETED_KEYS} keys is deleted at every replica`,
  points: 3,
};

export const INVALID_DELETE_CLAIM: StoreClaim = {
  ...WHOLE_GROUP,
  claim: 'a delete of a key that was never created fails',
  points: 4,
};

/** Returns the row for a requirement. Calls `judge` only if the cluster is large enough. */
export function gradeClaim(
  { claim, points, gradable, needs }: StoreClaim,
  nodeCount: number,
  judge: () => Finding,
): PointsRow {
  if (gradable(nodeCount)) return createGradedRow(claim, points, judge());
  return createUngradableRow(claim, points, `needs ${needs}, the group has ${nodeCount}`);
}
