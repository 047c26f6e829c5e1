/**
 * Grades the classic key-value testcases (CREATE, DELETE, READ and UPDATE) for the strict `Grader`; see
 * docs/reference/grading.md. `grade…` returns rows of points, `judge…` the result of one claim, `find…` a violation.
 */

import { type ClaimResult, createGradedRow, NO_NODES, type PointsRow } from '../../../check/points-table.ts';
import { getStartDelay } from '../conf/timeline.ts';
import { formatAddress } from '../logs/log-line.ts';
import type { RequestRecord, ResultRecord } from '../logs/log-record.ts';
import { type ExpectedResults, judgeOperation } from './judge-operation.ts';
import type { LoggedCluster } from './logged-cluster.ts';
import type { LoggedOperation, OperationLog } from './operation-log.ts';
import type { GradedStep, RubricOptions, StoreClaim } from './store-rubric.ts';
import {
  CREATE_CLAIM,
  CREATED_KEY_COUNT,
  DELETE_CLAIM,
  DELETED_KEY_COUNT,
  expectFromAllReplicas,
  gradeClaim,
  INVALID_DELETE_CLAIM,
  INVALID_KEY,
  listFailureTicks,
  listGradedSteps,
  QUORUM,
} from './store-rubric.ts';

/** The ticks at which clients create and delete their keys, before adding `getStartDelay`. */
export const CREATE_TICK = 100;
export const DELETE_TICK = 150;
/** An end tick that means "until the end of the log". */
const NO_END = Number.POSITIVE_INFINITY;

/** The parsed contents of a `dbg.log` that these testcases need. */
interface StoreLog {
  readonly cluster: LoggedCluster;
  readonly operations: OperationLog;
}

export function gradeCreate(log: StoreLog): readonly PointsRow[] {
  return [
    gradeLoggedClaim(CREATE_CLAIM, log, () => judgeBatch(log, 'create', CREATE_TICK, CREATED_KEY_COUNT)),
  ];
}

export function gradeDelete(log: StoreLog): readonly PointsRow[] {
  return [
    gradeLoggedClaim(DELETE_CLAIM, log, () => judgeBatch(log, 'delete', DELETE_TICK, DELETED_KEY_COUNT)),
    gradeLoggedClaim(INVALID_DELETE_CLAIM, log, () => {
      const tick = DELETE_TICK + getStartDelay(log.cluster.size);
      const expected = expectFromAllReplicas('fail', log.cluster.size);
      return judgeSingle(log, { verb: 'delete', tick, endTick: NO_END, isInvalidKey: true }, expected);
    }),
  ];
}

/** Grades READ or UPDATE, in which nodes fail between the operations. */
export function gradeReadsOrUpdates(
  verb: 'read' | 'update',
  log: StoreLog,
  options: RubricOptions,
): readonly PointsRow[] {
  return listGradedSteps(verb, options).map((step) =>
    gradeLoggedClaim(step, log, () => findWrongFailures(step, log) ?? judgeStep(step, verb, log)),
  );
}

/** Returns the claim's row in the points table. If the log names no nodes, the claim fails unjudged. */
function gradeLoggedClaim(
  requirement: StoreClaim,
  { cluster }: StoreLog,
  judge: () => ClaimResult,
): PointsRow {
  if (cluster.size > 0) return gradeClaim(requirement, cluster.size, judge);
  return createGradedRow(requirement.claim, requirement.points, NO_NODES);
}

/** Grades the creates or deletes: all in one tick, on distinct keys, and successful on every replica. */
function judgeBatch(
  log: StoreLog,
  verb: 'create' | 'delete',
  baseTick: number,
  expectedKeyCount: number,
): ClaimResult {
  const { cluster, operations } = log;
  const tick = baseTick + getStartDelay(cluster.size);
  const batch = operations.at(tick, verb).filter(({ request }) => request.key !== INVALID_KEY);
  const keys = new Set(batch.map(({ request }) => request.key));
  if (keys.size !== expectedKeyCount || batch.length !== expectedKeyCount)
    return {
      violation: `${batch.length} operations on ${keys.size} keys at ${tick} instead of ${expectedKeyCount}`,
    };
  const unmatched = findUnmatchedResult(operations, { tick, endTick: NO_END, isInvalidKey: false });
  if (unmatched !== undefined) return unmatched;
  const expected = expectFromAllReplicas('success', cluster.size);
  const violations: string[] = [];
  let passSummary = '';
  for (const operation of batch) {
    const creationViolation = verb === 'delete' ? findWrongCreation(operation, log) : undefined;
    const finding = creationViolation ?? judgeOperation(operation, expected, cluster);
    if ('violation' in finding) violations.push(`key ${operation.request.key}: ${finding.violation}`);
    else passSummary = finding.seen;
  }
  const [firstViolation] = violations;
  if (firstViolation === undefined) return { seen: `for each key, ${passSummary}` };
  return {
    violation:
      violations.length === 1 ? firstViolation : `${firstViolation} (and ${violations.length - 1} more keys)`,
  };
}

/** Returns a violation unless nodes failed at exactly the planned ticks, up to the start of this step. */
function findWrongFailures({ tick: stepTick }: GradedStep, log: StoreLog): ClaimResult | undefined {
  const { cluster } = log;
  const startDelay = getStartDelay(cluster.size);
  const expectedTicks = listFailureTicks(cluster.size, stepTick).map((tick) => tick + startDelay);
  const actualTicks = cluster.failures
    .map(({ tick }) => tick)
    .filter((tick) => tick <= stepTick + startDelay);
  if (expectedTicks.join() === actualTicks.join()) return undefined;
  const format = (ticks: readonly number[]) => (ticks.length === 0 ? 'none' : ticks.join(', '));
  return { violation: `ticks of node failures: ${format(actualTicks)} instead of ${format(expectedTicks)}` };
}

function judgeStep(step: GradedStep, verb: 'read' | 'update', log: StoreLog): ClaimResult {
  const { cluster } = log;
  const startDelay = getStartDelay(cluster.size);
  const isInvalidKey = step.key === 'invalid';
  const query = { verb, tick: step.tick + startDelay, endTick: step.endTick + startDelay, isInvalidKey };
  return judgeSingle(log, query, step.expect(cluster.size));
}

/** Identifies one scripted operation in the log. */
interface OperationQuery {
  readonly verb: RequestRecord['verb'];
  readonly tick: number;
  /** Stray results that are logged before this tick count against the operation. */
  readonly endTick: number;
  /** Whether the operation targets `INVALID_KEY`, which was never created. */
  readonly isInvalidKey: boolean;
}

/** Grades the operation that matches the query. There must be exactly one. */
function judgeSingle(
  log: StoreLog,
  { verb, tick, endTick, isInvalidKey }: OperationQuery,
  expected: ExpectedResults,
): ClaimResult {
  const { cluster, operations } = log;
  const candidates = operations
    .at(tick, verb)
    .filter(({ request }) => (request.key === INVALID_KEY) === isInvalidKey);
  const [operation] = candidates;
  if (operation === undefined || candidates.length > 1)
    return { violation: `${candidates.length} ${verb} operations at ${tick} instead of 1` };
  const violation =
    findUnmatchedResult(operations, { tick, endTick, isInvalidKey }) ??
    (isInvalidKey ? undefined : findWrongCreation(operation, log));
  const result = violation ?? judgeOperation(operation, expected, cluster);
  const lacksQuorum = expected.replicaResult !== expected.coordinatorResult;
  const late = lacksQuorum && violation === undefined ? findNewReplica(operation, log) : undefined;
  if (late === undefined || !('violation' in result)) return result;
  return {
    violation: `${result.violation} (node ${late.node}, a new replica, answered at tick ${late.tick}; resend only to the same replicas)`,
  };
}

/** Returns the result of a node that had not stored the key's create, and that answered after another replica. */
function findNewReplica(
  { request, serverResults }: LoggedOperation,
  log: StoreLog,
): ResultRecord | undefined {
  const holders = findSuccessfulNodes(findCreation(request.key, log)?.serverResults ?? []);
  const [first] = serverResults;
  return (
    first &&
    serverResults.find(({ node, tick }) => !holders.has(node) && node !== first.node && tick > first.tick)
  );
}

function findCreation(key: string, { cluster, operations }: StoreLog): LoggedOperation | undefined {
  const creations = operations.at(CREATE_TICK + getStartDelay(cluster.size), 'create');
  return creations.find(({ request }) => request.key === key);
}

/** Returns a violation if a result in the range belongs to no operation. `INVALID_KEY` is graded apart. */
function findUnmatchedResult(
  operations: OperationLog,
  query: Omit<OperationQuery, 'verb'>,
): ClaimResult | undefined {
  const unmatched = operations
    .findUnmatched(query.tick, query.endTick)
    .find(({ key }) => (key === INVALID_KEY) === query.isInvalidKey);
  if (unmatched === undefined) return undefined;
  const { kind, verb, tick, transId, key } = unmatched;
  const rule = kind === 'server' ? ' (a repair must not log a server line)' : '';
  return {
    violation: `${kind} ${verb} at ${tick}, transID=${transId}, key=${key}: no such operation${rule}`,
  };
}

/**
 * Checks an operation against the earlier create of its key: a quorum must have stored the key, a read must
 * expect the created value, and until a node fails only the nodes that stored the key may report success.
 */
function findWrongCreation(
  { request, serverResults }: LoggedOperation,
  log: StoreLog,
): ClaimResult | undefined {
  const creation = findCreation(request.key, log);
  if (creation === undefined) return { violation: `key ${request.key} was never created` };
  const { value } = creation.request;
  if (request.verb === 'read' && request.value !== value)
    return { violation: `key ${request.key} was created as ${value}, but ${request.value} is expected` };
  const holders = findSuccessfulNodes(creation.serverResults);
  if (holders.size < QUORUM)
    return { violation: `key ${request.key} was created at ${holders.size} servers; a quorum is ${QUORUM}` };
  // After a failure, the key may have been re-replicated to other nodes.
  if (log.cluster.failures.some(({ tick }) => tick <= request.tick)) return undefined;
  const otherNode = [...findSuccessfulNodes(serverResults)].find((node) => !holders.has(node));
  return otherNode === undefined
    ? undefined
    : { violation: `${formatAddress(otherNode)} had key ${request.key}, but it was not created there` };
}

/** Returns the nodes that logged a success. */
function findSuccessfulNodes(results: readonly ResultRecord[]): ReadonlySet<number> {
  return new Set(results.filter(({ success }) => success).map(({ node }) => node));
}
