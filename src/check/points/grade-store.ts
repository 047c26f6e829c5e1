/** Grades the store's testcases CREATE, DELETE, READ and UPDATE by the strict rules, from the records of their log. */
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

/** The ticks at which clients create and delete their keys, in a small group. */
export const CREATE_TICK = 100;
export const DELETE_TICK = 150;
/** Stands for the tick after an operation whose results may come until the end of the log. */
const NO_END = Number.POSITIVE_INFINITY;

/** The parts of the log that show how client operations ended. */
interface StoreLog {
  readonly group: Group;
  readonly operations: OperationLog;
}

export function gradeCreate(log: StoreLog): readonly PointsRow[] {
  return [createRow(CREATE_CLAIM, log, () => judgeBatch(log, 'create', CREATE_TICK, CREATED_KEYS))];
}

export function gradeDelete(log: StoreLog): readonly PointsRow[] {
  return [
    createRow(DELETE_CLAIM, log, () => judgeBatch(log, 'delete', DELETE_TICK, DELETED_KEYS)),
    createRow(INVALID_DELETE_CLAIM, log, () => {
      const tick = DELETE_TICK + getStartDelay(log.group.size);
      const expected = WHOLE_GROUP.fail(log.group.size);
      return judgeSingle(log, { verb: 'delete', tick, until: NO_END, invalid: true }, expected);
    }),
  ];
}

/** Grades READ or UPDATE, during which nodes fail: 40 points. */
export function gradeReadsOrUpdates(verb: 'read' | 'update', log: StoreLog): readonly PointsRow[] {
  return listGradedParts(verb).map((part) =>
    createRow(part, log, () => findWrongFailures(part, log) ?? judgePart(part, verb, log)),
  );
}

function createRow(claim: StoreClaim, { group }: StoreLog, judge: () => Finding): PointsRow {
  if (group.size > 0) return gradeClaim(claim, group.size, judge);
  return createGradedRow(claim.claim, claim.points, { violation: 'no APP line: no group' });
}

/** All creates or all deletes: at one tick, with distinct keys, and the same requirements for each. */
function judgeBatch(
  log: StoreLog,
  verb: 'create' | 'delete',
  baseTick: number,
  expectedKeys: number,
): Finding {
  const { group, operations } = log;
  const tick = baseTick + getStartDelay(group.size);
  const batch = operations.at(tick, verb).filter(({ request }) => request.key !== INVALID_KEY);
  const keys = new Set(batch.map(({ request }) => request.key));
  if (keys.size !== expectedKeys || batch.length !== expectedKeys)
    return {
      violation: `${batch.length} operations on ${keys.size} keys at ${tick} instead of ${expectedKeys}`,
    };
  const unmatched = findUnmatchedResult(operations, tick, NO_END, false);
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
  if (firstViolation === undefined) return { seen: `${expectedKeys} × ${seen}` };
  return {
    violation:
      violations.length === 1 ? firstViolation : `${firstViolation} (and ${violations.length - 1} more keys)`,
  };
}

/** @returns undefined if exactly the nodes that should have failed by then did */
function findWrongFailures({ at }: GradedPart, { group }: StoreLog): Finding | undefined {
  const startDelay = getStartDelay(group.size);
  const expectedTicks = failTicks(group.size, at).map((tick) => tick + startDelay);
  const actualTicks = group.failures.map(({ tick }) => tick).filter((tick) => tick <= at + startDelay);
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
  const invalid = part.key === 'invalid';
  const query = { verb, tick: part.at + startDelay, until: part.until + startDelay, invalid };
  return judgeSingle(log, query, part.expect(group.size));
}

/** Selects operations of the log. */
interface OperationQuery {
  readonly verb: OperationRecord['verb'];
  readonly tick: number;
  /** Results without an operation count against this one if they are before this tick. */
  readonly until: number;
  readonly invalid: boolean;
}

/** Judges the operation at a tick that must be the only one of its kind. */
function judgeSingle(
  log: StoreLog,
  { verb, tick, until, invalid }: OperationQuery,
  expected: ExpectedResults,
): Finding {
  const { group, operations } = log;
  const candidates = operations
    .at(tick, verb)
    .filter(({ request }) => (request.key === INVALID_KEY) === invalid);
  const [operation] = candidates;
  if (operation === undefined || candidates.length > 1)
    return { violation: `${candidates.length} such operations at ${tick} instead of 1` };
  const violation =
    findUnmatchedResult(operations, tick, until, invalid) ??
    (invalid ? undefined : findWrongCreation(operation, log));
  return violation ?? judgeOperation(operation, expected, group);
}

/** A result without an operation; those about invalidKey count against its own row. */
function findUnmatchedResult(
  operations: OperationLog,
  from: number,
  before: number,
  invalid: boolean,
): Finding | undefined {
  const unmatched = operations
    .findUnmatched(from, before)
    .find(({ key }) => (key === INVALID_KEY) === invalid);
  if (unmatched === undefined) return undefined;
  const { kind, verb, tick, transId, key } = unmatched;
  const rule = kind === 'server' ? ', and repairs log no server line' : '';
  return {
    violation: `${kind} ${verb} at ${tick}, transID=${transId}, key=${key}: no such operation${rule}`,
  };
}

/**
 * A key that is read, updated or deleted must have been stored by a quorum, and a read must expect the created
 * value.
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
  // After a failure, other nodes have copies of the failed node's keys.
  if (group.failures.some(({ tick }) => tick <= request.tick)) return undefined;
  const otherNode = [...findSuccessfulNodes(serverResults)].find((node) => !holders.has(node));
  return otherNode === undefined
    ? undefined
    : { violation: `${formatAddress(otherNode)} had key ${request.key}, but it was not created there` };
}

/** The nodes that logged a success. */
function findSuccessfulNodes(results: readonly AnswerRecord[]): ReadonlySet<number> {
  return new Set(results.filter(({ success }) => success).map(({ node }) => node));
}
