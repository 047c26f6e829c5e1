import type { AnswerRecord, OperationRecord } from '../../trace/classic/log-record.ts';
import { getStartDelay } from './deadlines.ts';
import type { Group } from './group.ts';
import { formatAddress } from './group.ts';
import type { ExpectedResults } from './judge-operation.ts';
import { judgeOperation } from './judge-operation.ts';
import type { LoggedOperation, OperationLog } from './operation-log.ts';
import type { Finding, PointsRow } from './points-table.ts';
import { createGradedRow } from './points-table.ts';
import type { StoreAct, StoreClaim } from './store-plan.ts';
import {
  CREATE_CLAIM,
  CREATED,
  DELETE_CLAIM,
  DELETED,
  failTicks,
  gradeClaim,
  INVALID_DELETE_CLAIM,
  INVALID_KEY,
  listStoreActs,
  QUORUM,
  WHOLE_GROUP,
} from './store-plan.ts';

export const CREATE_TICK = 100;
export const DELETE_TICK = 150;
/** Stands for the tick after an operation whose results may come until the end of the log. */
const NO_END = Number.POSITIVE_INFINITY;

/** The parts of the log that show how client operations ended. */
interface Evidence {
  readonly group: Group;
  readonly operations: OperationLog;
}

export function gradeCreate(evidence: Evidence): readonly PointsRow[] {
  return [createRow(CREATE_CLAIM, evidence, () => judgeBatch(evidence, 'create', CREATE_TICK, CREATED))];
}

export function gradeDelete(evidence: Evidence): readonly PointsRow[] {
  return [
    createRow(DELETE_CLAIM, evidence, () => judgeBatch(evidence, 'delete', DELETE_TICK, DELETED)),
    createRow(INVALID_DELETE_CLAIM, evidence, () => {
      const tick = DELETE_TICK + getStartDelay(evidence.group.size);
      const expected = WHOLE_GROUP.fail(evidence.group.size);
      return judgeSingle(evidence, { verb: 'delete', tick, until: NO_END, invalid: true }, expected);
    }),
  ];
}

/** Grades READ or UPDATE, during which nodes fail: 40 points. */
export function gradeReadsOrUpdates(verb: 'read' | 'update', evidence: Evidence): readonly PointsRow[] {
  return listStoreActs(verb).map((act) =>
    createRow(act, evidence, () => findFailures(act, evidence) ?? judgeAct(act, verb, evidence)),
  );
}

function createRow(claim: StoreClaim, { group }: Evidence, find: () => Finding): PointsRow {
  if (group.size > 0) return gradeClaim(claim, group.size, find);
  return createGradedRow(claim.claim, claim.points, { fault: 'no APP line: no group' });
}

/** All creates or all deletes: at one tick, with distinct keys, and the same requirements for each. */
function judgeBatch(
  evidence: Evidence,
  verb: 'create' | 'delete',
  baseTick: number,
  expectedKeys: number,
): Finding {
  const { group, operations } = evidence;
  const tick = baseTick + getStartDelay(group.size);
  const batch = operations.at(tick, verb).filter(({ request }) => request.key !== INVALID_KEY);
  const keys = new Set(batch.map(({ request }) => request.key));
  if (keys.size !== expectedKeys || batch.length !== expectedKeys)
    return { fault: `${batch.length} operations on ${keys.size} keys at ${tick} instead of ${expectedKeys}` };
  const unmatched = findUnmatchedResult(operations, tick, NO_END, false);
  if (unmatched !== undefined) return unmatched;
  const expected = WHOLE_GROUP.success(group.size);
  const faults: string[] = [];
  let seen = '';
  for (const operation of batch) {
    const creationFault = verb === 'delete' ? checkCreation(operation, evidence) : undefined;
    const finding = creationFault ?? judgeOperation(operation, expected, group);
    if ('fault' in finding) faults.push(`key ${operation.request.key}: ${finding.fault}`);
    else seen = finding.seen;
  }
  const [firstFault] = faults;
  if (firstFault === undefined) return { seen: `${expectedKeys} × ${seen}` };
  return { fault: faults.length === 1 ? firstFault : `${firstFault} (and ${faults.length - 1} more keys)` };
}

/** @returns undefined if exactly the nodes that should have failed by then did */
function findFailures({ at }: StoreAct, { group }: Evidence): Finding | undefined {
  const startDelay = getStartDelay(group.size);
  const expectedTicks = failTicks(group.size, at).map((tick) => tick + startDelay);
  const actualTicks = group.failures.map(({ tick }) => tick).filter((tick) => tick <= at + startDelay);
  if (expectedTicks.join() === actualTicks.join()) return undefined;
  return { fault: `nodes failed at ${formatTicks(actualTicks)} instead of ${formatTicks(expectedTicks)}` };
}

function formatTicks(ticks: readonly number[]): string {
  return ticks.length === 0 ? 'no time' : ticks.join(', ');
}

function judgeAct(act: StoreAct, verb: 'read' | 'update', evidence: Evidence): Finding {
  const { group } = evidence;
  const startDelay = getStartDelay(group.size);
  const invalid = act.key === 'invalid';
  const query = { verb, tick: act.at + startDelay, until: act.until + startDelay, invalid };
  return judgeSingle(evidence, query, act.expect(group.size));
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
  evidence: Evidence,
  { verb, tick, until, invalid }: OperationQuery,
  expected: ExpectedResults,
): Finding {
  const { group, operations } = evidence;
  const candidates = operations
    .at(tick, verb)
    .filter(({ request }) => (request.key === INVALID_KEY) === invalid);
  const [operation] = candidates;
  if (operation === undefined || candidates.length > 1)
    return { fault: `${candidates.length} such operations at ${tick} instead of 1` };
  const fault =
    findUnmatchedResult(operations, tick, until, invalid) ??
    (invalid ? undefined : checkCreation(operation, evidence));
  return fault ?? judgeOperation(operation, expected, group);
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
  return { fault: `${kind} ${verb} at ${tick}, transID=${transId}, key=${key}: no such operation${rule}` };
}

/**
 * A key that is read, updated or deleted must have been stored by a quorum, and a read must expect the created
 * value.
 */
function checkCreation(
  { request, serverResults }: LoggedOperation,
  { group, operations }: Evidence,
): Finding | undefined {
  const creation = operations
    .at(CREATE_TICK + getStartDelay(group.size), 'create')
    .find((operation) => operation.request.key === request.key);
  if (creation === undefined) return { fault: `key ${request.key} was never created` };
  const { value } = creation.request;
  if (request.verb === 'read' && request.value !== value)
    return { fault: `key ${request.key} was created as ${value}, but ${request.value} is expected` };
  const holders = findSuccessfulNodes(creation.serverResults);
  if (holders.size < QUORUM)
    return { fault: `key ${request.key} was created at ${holders.size} servers; a quorum is ${QUORUM}` };
  // After a failure, other nodes have copies of the failed node's keys.
  if (group.failures.some(({ tick }) => tick <= request.tick)) return undefined;
  const otherNode = [...findSuccessfulNodes(serverResults)].find((node) => !holders.has(node));
  return otherNode === undefined
    ? undefined
    : { fault: `${formatAddress(otherNode)} had key ${request.key}, but it was not created there` };
}

/** The nodes that logged a success. */
function findSuccessfulNodes(results: readonly AnswerRecord[]): ReadonlySet<number> {
  return new Set(results.filter(({ success }) => success).map(({ node }) => node));
}
