/** What the store's testcases demand, and for how many points. Both graders, strict and of the course, follow it. */
import type { ExpectedResults } from './judge-operation.ts';
import type { Finding, PointsRow } from './points-table.ts';
import { createGradedRow, createUngradableRow } from './points-table.ts';

/** A requirement for client operations, and the smallest group to which it applies. */
export interface StoreClaim {
  readonly claim: string;
  readonly points: number;
  /** Whether a group of this size can show the requirement. */
  readonly gradable: (nodes: number) => boolean;
  /** The group that it needs, in words, such as `3 nodes`. */
  readonly needs: string;
}

/** One graded part of READ and UPDATE. */
export interface GradedPart extends StoreClaim {
  /** The tick, in a small group. */
  readonly at: number;
  /** The tick of the next part: results without an operation count against the part before it. */
  readonly until: number;
  /** Whether the operation is on a key that was created before, or on `INVALID_KEY`. */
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

/** An operation with all nodes up: each replica has a result. */
export const WHOLE_GROUP = {
  ...requireNodes(2),
  success: (nodes: number): ExpectedResults => expectAll([Math.min(REPLICAS, nodes)], 'success'),
  fail: (nodes: number): ExpectedResults => expectAll([Math.min(REPLICAS, nodes)], 'fail'),
} as const;

/** The ticks at which nodes fail in a small group, how many fail, and the smallest group in which they do. */
const FAILURES = [
  { at: 175, nodes: 1, needs: 3 },
  { at: 225, nodes: 2, needs: 4 },
  { at: 285, nodes: 1, needs: 7 },
] as const;

/**
 * The ticks at which nodes fail, up to and including `at`, in a group of `nodes`; one tick for each failed
 * node.
 */
export function failTicks(nodes: number, tick: number): readonly number[] {
  return FAILURES.filter((failure) => failure.at <= tick && nodes >= failure.needs).flatMap((failure) =>
    Array.from({ length: failure.nodes }, () => failure.at),
  );
}

/** Number of running nodes when `invalidKey` is read. */
function countLiveAtEnd(nodes: number): number {
  return nodes - failTicks(nodes, 285).length;
}

/**
 * The node that fails at 285 may be a replica of invalidKey, which then has two running ones. The log does not
 * tell, so both counts are accepted from 7 nodes on.
 */
function expectInvalid(nodes: number): ExpectedResults {
  return expectAll(nodes >= 7 ? [2, REPLICAS] : [Math.min(REPLICAS, countLiveAtEnd(nodes))], 'fail');
}

/**
 * The six graded parts of READ and UPDATE; 40 points. The table in docs/grading.md shows which nodes are up.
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

/** The row of a requirement, if the group is large enough for it. */
export function gradeClaim(
  { claim, points, gradable, needs }: StoreClaim,
  nodes: number,
  judge: () => Finding,
): PointsRow {
  if (gradable(nodes)) return createGradedRow(claim, points, judge());
  return createUngradableRow(claim, points, `needs ${needs}, the group has ${nodes}`);
}
