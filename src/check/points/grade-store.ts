/**
 * Grades the classic key-value testcases (CREATE, DELETE, READ and UPDATE) by the strict rules. Called by
 * `Grader`.
 */
import type { AnswerRecord, OperationRecord } from '../../trace/classic/log-record.ts';
import { getStartDelay } from './deadlines.ts';
import type { Group } from './group.ts';
import { formatAddress } from './group.ts';
import type { ExpectedResults } from './judge-operation.ts';
import { judgeOperation } from './judge-operation.ts';
import type { LoggedOperation, OperationLog } from './operation-log.ts';
import type { Finding, PointsRow } from './points-table.ts';
import { createGradedRow } from './points-table.ts';
import type { GradedPart, StoreClaim } from './store-plan.ts';
import {
  CREATE_CLAIM,
  CREATED_KEYS,
  DELETE_CLAIM,
  DELETED_KEYS,
  failTicks,
  gradeClaim,
  INVALID_DELETE_CLAIM,
  INVALID_KEY,
  listGradedParts,
  QUORUM,
  WHOLE_GROUP,
} from './store-plan.ts';

/** The ticks at which clients create and delete their keys, before adding `getStartDelay`. */
export const CREATE_TICK = 100;
export const DELETE_TICK = 150;
/** An end tick that means "until the end of the log". */
const NO_END = Number.POSITIVE_INFINITY;

/** The parsed contents of a `dbg.log` that these testcases need. */
interface StoreLog {
  readonly group: Group;
  readonly operations: OperationLog;
}

export function gradeCreate(log: StoreLog): readonly PointsRow[] {
  return [
    gradeClaimIfGroupExists(CREATE_CLAIM, log, () => judgeBatch(log, 'create', CREATE_TICK, CREATED_KEYS)),
  ];
}

export function gradeDelete(log: StoreLog): readonly PointsRow[] {
  return [
    gradeClaimIfGroupExists(DELETE_CLAIM, log, () => judgeBatch(log, 'delete', DELETE_TICK, DELETED_KEYS)),
    gradeClaimIfGroupExists(INVALID_DELETE_CLAIM, log, () => {
      const tick = DELETE_TICK + getStartDelay(log.group.size);
      const expected = WHOLE_GROUP.fail(log.group.size);
      return judgeSingle(log, { verb: 'delete', tick, endTick: NO_END, isInvalidKey: true }, expected);
    }),
  ];
}

/** Grades READ or UPDATE, in which nodes fail between the operations. */
export function gradeReadsOrUpdates(verb: 'read' | 'update', log: StoreLog): readonly PointsRow[] {
  return listGradedParts(verb).map((part) =>
    gradeClaimIfGroupExists(part, log, () => findWrongFailures(part, log) ?? judgePart(part, verb, log)),
  );
}

/** Returns the claim's row in the points table. If the log names no nodes, the claim fails unjudged. */
function gradeClaimIfGroupExists(claim: StoreClaim, { group }: StoreLog, judge: () => Finding): PointsRow {
  if (group.size > 0) return gradeClaim(claim, group.size, judge);
  return createGradedRow(claim.claim, claim.points, { violation: 'no APP line: no group' });
}

/**
 * Grades the batch of creates or deletes. All must be issued in one tick, on distinct keys, and succeed on
 * every replica.
 */
function judgeBatch(
  log: StoreLog,
  verb: 'create' | 'delete',
  baseTick: number,
  expectedKeyCount: number,
): Finding {
  const { group, operations } = log;
  const tick = baseTick + getStartDelay(group.size);
  const batch = operations.at(tick, verb).filter(({ request }) => request.key !== INVALID_KEY);
  const keys = new Set(batch.map(({ request }) => request.key));
  if (keys.size !== expectedKeyCount || batch.length !== expectedKeyCount)
    return {
      violation: `${batch.length} operations on ${keys.size} keys at ${tick} instead of ${expectedKeyCount}`,
    };
  const unmatched = findUnmatchedResult(operations, { tick, endTick: NO_END, isInvalidKey: false });
  if (unmatched !== undefined) return unmatched;
  const expected = WHOLE_GROUP.success(group.size);
  const violations: string[] = [];
  let seen = '';
  for (const operation of batch) {
    const creationViolation = verb === 'delete' ? findWrongCreation(operation, log) : undefined;
    const finding = creationViolation ?? judgeOperation(operation, expected, group);
    if ('violation' in finding) violations.push(`key ${operation.request.key}: ${finding.violation}`);
    else seen = finding.seen;
  }
  const [firstViolation] = violations;
  if (firstViolation === undefined) return { seen: `${expectedKeyCount} × ${seen}` };
  return {
    violation:
      violations.length === 1 ? firstViolation : `${firstViolation} (and ${violations.length - 1} more keys)`,
  };
}

/** Returns a violation unless nodes failed at exactly the planned ticks, up to the start of this part. */
function findWrongFailures({ tick: partTick }: GradedPart, { group }: StoreLog): Finding | undefined {
  const startDelay = getStartDelay(group.size);
  const expectedTicks = failTicks(group.size, partTick).map((tick) => tick + startDelay);
  const actualTicks = group.failures.map(({ tick }) => tick).filter((tick) => tick <= partTick + startDelay);
  if (expectedTicks.join() === actualTicks.join()) return undefined;
  return {
    violation: `nodes failed at ${formatTicks(actualTicks)} instead of ${formatTicks(expectedTicks)}`,
  };
}

function formatTicks(ticks: readonly number[]): string {
  return ticks.length === 0 ? 'no time' : ticks.join(', ');
}

function judgePart(part: GradedPart, verb: 'read' | 'update', log: StoreLog): Finding {
  const { group } = log;
  const startDelay = getStartDelay(group.size);
  const isInvalidKey = part.key === 'invalid';
  const query = { verb, tick: part.tick + startDelay, endTick: part.endTick + startDelay, isInvalidKey };
  return judgeSingle(log, query, part.expect(group.size));
}

/** Identifies one scripted operation in the log. */
interface OperationQuery {
  readonly verb: OperationRecord['verb'];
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
): Finding {
  const { group, operations } = log;
  const candidates = operations
    .at(tick, verb)
    .filter(({ request }) => (request.key === INVALID_KEY) === isInvalidKey);
  const [operation] = candidates;
  if (operation === undefined || candidates.length > 1)
    return { violation: `${candidates.length} such operations at ${tick} instead of 1` };
  const violation =
    findUnmatchedResult(operations, { tick, endTick, isInvalidKey }) ??
    (isInvalidKey ? undefined : findWrongCreation(operation, log));
  return violation ?? judgeOperation(operation, expected, group);
}

/** Returns a violation if a result in the time range belongs to no operation. `INVALID_KEY` is graded separately. */
function findUnmatchedResult(
  operations: OperationLog,
  query: Omit<OperationQuery, 'verb'>,
): Finding | undefined {
  const unmatched = operations
    .findUnmatched(query.tick, query.endTick)
    .find(({ key }) => (key === INVALID_KEY) === query.isInvalidKey);
  if (unmatched === undefined) return undefined;
  const { kind, verb, tick, transId, key } = unmatched;
  const rule = kind === 'server' ? ', and repairs log no server line' : '';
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
  { group, operations }: StoreLog,
): Finding | undefined {
  const creation = operations
    .at(CREATE_TICK + getStartDelay(group.size), 'create')
    .find((operation) => operation.request.key === request.key);
  if (creation === undefined) return { violation: `key ${request.key} was never created` };
  const { value } = creation.request;
  if (request.verb === 'read' && request.value !== value)
    return { violation: `key ${request.key} was created as ${value}, but ${request.value} is expected` };
  const holders = findSuccessfulNodes(creation.serverResults);
  if (holders.size < QUORUM)
    return { violation: `key ${request.key} was created at ${holders.size} servers; a quorum is ${QUORUM}` };
  // After a failure, the key may have been re-replicated to other nodes.
  if (group.failures.some(({ tick }) => tick <= request.tick)) return undefined;
  const otherNode = [...findSuccessfulNodes(serverResults)].find((node) => !holders.has(node));
  return otherNode === undefined
    ? undefined
    : { violation: `${formatAddress(otherNode)} had key ${request.key}, but it was not created there` };
}

/** Returns the nodes that logged a success. */
function findSuccessfulNodes(results: readonly AnswerRecord[]): ReadonlySet<number> {
  return new Set(results.filter(({ success }) => success).map(({ node }) => node));
}
