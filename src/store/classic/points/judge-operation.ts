import { formatCount } from '../../../base/lib/words.ts';
import type { ClaimResult } from '../../../check/points-table.ts';
import { formatAddress } from '../logs/log-line.ts';
import type { ResultRecord } from '../logs/log-record.ts';
import { RESULT_TICKS } from './deadlines.ts';
import type { LoggedCluster } from './logged-cluster.ts';
import type { LoggedOperation } from './operation-log.ts';

/** The result lines that a `dbg.log` must contain for one operation. The log calls a replica a "server". */
export interface ExpectedResults {
  readonly replicaResult: 'success' | 'fail';
  /** The acceptable numbers of replicas that log a result. */
  readonly replicaCounts: readonly number[];
  /** The coordinator must log exactly one result. */
  readonly coordinatorResult: 'success' | 'fail';
}

const VERBS = { success: 'succeeded', fail: 'failed' };

/**
 * Grades one operation by the strict rules. It must have exactly the expected results, logged by distinct
 * live nodes, within the deadline, and with the right value.
 */
export function judgeOperation(
  operation: LoggedOperation,
  expected: ExpectedResults,
  cluster: LoggedCluster,
): ClaimResult {
  const { serverResults, coordinatorResults, request } = operation;
  for (const result of [...serverResults, ...coordinatorResults]) {
    const violation = findResultViolation(result, operation, cluster);
    if (violation !== undefined) return { violation };
  }
  const seen = `${formatCounts(serverResults, 'replica')}, ${formatCounts(coordinatorResults, 'coordinator')}`;
  const { replicaCounts, replicaResult, coordinatorResult } = expected;
  const expectedText = `${replicaCounts.join(' or ')} ${replicaCounts.at(-1) === 1 ? 'replica' : 'replicas'} ${VERBS[replicaResult]}, the coordinator ${VERBS[coordinatorResult]}`;
  const hasExpectedResults =
    replicaCounts.includes(serverResults.length) &&
    serverResults.every(({ success }) => success === (replicaResult === 'success')) &&
    coordinatorResults.length === 1 &&
    coordinatorResults.every(({ success }) => success === (coordinatorResult === 'success'));
  if (!hasExpectedResults) return { violation: `${seen}; expected: ${expectedText}` };
  const duplicateResult = serverResults.find(
    ({ node }, i) => serverResults.findIndex((result) => result.node === node) !== i,
  );
  if (duplicateResult !== undefined)
    return { violation: `${formatAddress(duplicateResult.node)} answered twice` };
  const wrongCoordinator = coordinatorResults.find(({ node }) => node !== request.node);
  if (wrongCoordinator !== undefined)
    return {
      violation: `${formatAddress(wrongCoordinator.node)} answered as coordinator but did not get the request`,
    };
  return { seen };
}

/** Summarizes results as, for example, `2 replicas succeeded, 1 replica failed`. */
function formatCounts(results: readonly ResultRecord[], role: 'replica' | 'coordinator'): string {
  if (results.length === 0) return `no ${role} answered`;
  const format = (count: number, verb: string): readonly string[] => {
    if (count === 0) return [];
    return [
      `${count === 1 && role === 'coordinator' ? 'the coordinator' : formatCount(count, role)} ${verb}`,
    ];
  };
  const successCount = results.filter(({ success }) => success).length;
  return [...format(successCount, VERBS.success), ...format(results.length - successCount, VERBS.fail)].join(
    ', ',
  );
}

function findResultViolation(
  result: ResultRecord,
  { request }: LoggedOperation,
  cluster: LoggedCluster,
): string | undefined {
  const { node, tick, kind } = result;
  const author = `${kind} ${formatAddress(node)}`;
  if (!cluster.nodes.has(node)) return `${author} is not a member of the group`;
  const failedAt = cluster.failedAt(node);
  if (failedAt !== undefined && tick > failedAt)
    return `${author} answered at ${tick}, having failed at ${failedAt}`;
  if (tick < request.tick || tick > request.tick + RESULT_TICKS)
    return `${author} answered at ${tick}, not within ${RESULT_TICKS} ticks after the request at ${request.tick}`;
  // A read of a key that does not exist has no right value. The counts report its success.
  if (result.verb === 'read' && result.success && request.value === null) return undefined;
  const expectedValue = findExpectedValue(result, request.value);
  if (result.value !== expectedValue)
    return `${author} said ${formatValue(result.value)} instead of ${formatValue(expectedValue)}`;
  return undefined;
}

/** Returns the value that a result line must show. Deletes and failed reads show none. */
function findExpectedValue({ verb, success }: ResultRecord, value: string | null): string | null {
  return verb === 'delete' || (verb === 'read' && !success) ? null : value;
}

function formatValue(value: string | null): string {
  if (value === '') return 'an empty value';
  return value === null ? 'no value' : `value ${value}`;
}
