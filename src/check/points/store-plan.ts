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
  readonly gradable: (nodes: number) => boolean;
  /** The required cluster size as text, such as `3 nodes`. */
  readonly needs: string;
}

/** One graded step of the READ or UPDATE testcase: a single operation and its expected results. */
export interface GradedPart extends StoreClaim {
  /** The tick of the operation, before adding `getStartDelay`. */
  readonly at: number;
  /** The tick at which the next part starts. Stray results before then count against this part. */
  readonly until: number;
  /** Whether the operation targets a key that was created earlier, or `INVALID_KEY`. */
  readonly key: 'created' | 'invalid';
  readonly expect: (nodes: number) => ExpectedResults;
}

/** Number of replicas of each key. */
export const REPLICAS = 3;
/** Number of replicas that a read or write needs to succeed. */
export const QUORUM = 2;

function expectAll(counts: readonly number[], result: 'success' | 'fail'): ExpectedResults {
  return { replicas: result, counts, coordinator: result };
}

function requireNodes(nodes: number): Pick<GradedPart, 'gradable' | 'needs'> {
  return { gradable: (size) => size >= nodes, needs: `${nodes} nodes` };
}

/** Expectations for an operation while all nodes are up: every replica logs a result. */
export const WHOLE_GROUP = {
  ...requireNodes(2),
  success: (nodes: number): ExpectedResults => expectAll([Math.min(REPLICAS, nodes)], 'success'),
  fail: (nodes: number): ExpectedResults => expectAll([Math.min(REPLICAS, nodes)], 'fail'),
} as const;

const LAST_FAILURE_TICK = 285;
const LAST_FAILURE_MIN_NODES = 7;

/** The failure schedule of READ and UPDATE. A step is skipped in clusters smaller than `minNodes`. */
const FAILURES = [
  { at: 175, count: 1, minNodes: 3 },
  { at: 225, count: 2, minNodes: 4 },
  { at: LAST_FAILURE_TICK, count: 1, minNodes: LAST_FAILURE_MIN_NODES },
] as const;

/** Returns the scheduled failure tick of each node that has failed by `tick`, in a cluster of `nodes`. */
export function failTicks(nodes: number, tick: number): readonly number[] {
  return FAILURES.filter((failure) => failure.at <= tick && nodes >= failure.minNodes).flatMap((failure) =>
    Array.from({ length: failure.count }, () => failure.at),
  );
}

/** Returns the number of nodes that are still up after all failures. */
function countLiveAtEnd(nodes: number): number {
  return nodes - failTicks(nodes, LAST_FAILURE_TICK).length;
}

/**
 * Returns the expected results for the operation on `INVALID_KEY`. The last node to fail may be one of its
 * replicas. The log does not say, so either two or three replicas may answer.
 */
function expectInvalid(nodes: number): ExpectedResults {
  const replicaCounts =
    nodes >= LAST_FAILURE_MIN_NODES ? [2, REPLICAS] : [Math.min(REPLICAS, countLiveAtEnd(nodes))];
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
      at: 150,
      until: 175,
      expect: WHOLE_GROUP.success,
    },
    {
      ...onCreatedKey,
      ...requireNodes(3),
      claim: `with the TERTIARY failed ${operationName} succeeds at the other two replicas`,
      points: 9,
      at: 175,
      until: 225,
      expect: () => expectAll([2], 'success'),
    },
    {
      ...onCreatedKey,
      ...requireNodes(4),
      claim: `with two of three replicas failed ${operationName} fails, and says so once`,
      points: 9,
      at: 225,
      until: 275,
      expect: () => ({ replicas: 'success', counts: [1], coordinator: 'fail' }),
    },
    {
      ...onCreatedKey,
      ...requireNodes(5),
      claim: `once the copies are restored ${operationName} succeeds again`,
      points: 10,
      at: 275,
      until: 285,
      expect: (nodes) => expectAll([Math.min(REPLICAS, nodes - 3)], 'success'),
    },
    {
      ...onCreatedKey,
      ...requireNodes(7),
      claim: `with a node failed that is no replica ${operationName} succeeds at every replica`,
      points: 6,
      at: 285,
      until: Number.POSITIVE_INFINITY,
      expect: () => expectAll([REPLICAS], 'success'),
    },
    {
      claim: `${operationName} of a key that was never created fails`,
      points: 3,
      at: 285,
      until: Number.POSITIVE_INFINITY,
      key: 'invalid',
      gradable: (nodes) => countLiveAtEnd(nodes) >= 2,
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
  nodes: number,
  judge: () => Finding,
): PointsRow {
  if (gradable(nodes)) return createGradedRow(claim, points, judge());
  return createUngradableRow(claim, points, `needs ${needs}, the group has ${nodes}`);
}
