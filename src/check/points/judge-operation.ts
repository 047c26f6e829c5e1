import type { AnswerRecord } from '../../trace/classic/log-record.ts';
import { RESULT_TICKS } from './deadlines.ts';
import type { Group } from './group.ts';
import { formatAddress } from './group.ts';
import type { LoggedOperation } from './operation-log.ts';
import type { Finding } from './points-table.ts';

/** The result lines that a `dbg.log` must contain for one operation. */
export interface ExpectedResults {
  /** The result that each replica must log. */
  readonly replicas: 'success' | 'fail';
  /** The acceptable numbers of replicas that log a result. */
  readonly counts: readonly number[];
  /** The result that the coordinator must log, exactly once. */
  readonly coordinator: 'success' | 'fail';
}

/**
 * Grades one operation by the strict rules. It must have exactly the expected results, logged by distinct
 * live nodes, within the deadline, and with the right value.
 */
export function judgeOperation(operation: LoggedOperation, expected: ExpectedResults, group: Group): Finding {
  const { serverResults, coordinatorResults, request } = operation;
  for (const result of [...serverResults, ...coordinatorResults]) {
    const violation = findResultViolation(result, operation, group);
    if (violation !== undefined) return { violation };
  }
  const seen = formatResults(serverResults, coordinatorResults);
  const expectedText = `${expected.counts.join(' or ')} server ${expected.replicas} + 1 coordinator ${expected.coordinator}`;
  const hasExpectedResults =
    expected.counts.includes(serverResults.length) &&
    serverResults.every(({ success }) => success === (expected.replicas === 'success')) &&
    coordinatorResults.length === 1 &&
    coordinatorResults.every(({ success }) => success === (expected.coordinator === 'success'));
  if (!hasExpectedResults) return { violation: `${seen} instead of ${expectedText}` };
  const duplicateResult = serverResults.find(
    ({ node }, i) => serverResults.findIndex((result) => result.node === node) !== i,
  );
  if (duplicateResult !== undefined)
    return { violation: `${formatAddress(duplicateResult.node)} answered twice` };
  const wrongCoordinator = coordinatorResults.find(({ node }) => node !== request.node);
  if (wrongCoordinator !== undefined)
    return { violation: `${formatAddress(wrongCoordinator.node)} answered as coordinator` };
  return { seen };
}

/** Summarizes results as, for example, `3 server success + 1 coordinator fail`. */
function formatResults(servers: readonly AnswerRecord[], coordinators: readonly AnswerRecord[]): string {
  return `${formatCounts(servers, 'server')} + ${formatCounts(coordinators, 'coordinator')}`;
}

function formatCounts(results: readonly AnswerRecord[], role: string): string {
  const successCount = results.filter(({ success }) => success).length;
  const failureCount = results.length - successCount;
  if (failureCount === 0) return successCount === 0 ? `no ${role}` : `${successCount} ${role} success`;
  return successCount === 0
    ? `${failureCount} ${role} fail`
    : `${successCount} ${role} success + ${failureCount} ${role} fail`;
}

function findResultViolation(
  result: AnswerRecord,
  { request }: LoggedOperation,
  group: Group,
): string | undefined {
  const { node, tick, kind } = result;
  const author = `${kind} ${formatAddress(node)}`;
  if (!group.nodes.has(node)) return `${author} is not of the group`;
  const failedAt = group.failedAt(node);
  if (failedAt !== undefined && tick > failedAt)
    return `${author} answered at ${tick}, having failed at ${failedAt}`;
  if (tick < request.tick || tick > request.tick + RESULT_TICKS)
    return `${author} answered at ${tick} what was asked at ${request.tick}`;
  const expectedValue = findExpectedValue(result, request.value);
  if (result.value !== expectedValue)
    return `${author} said ${formatValue(result.value)} instead of ${formatValue(expectedValue)}`;
  return undefined;
}

/** Returns the value that a result line must show. Deletes and failed reads show none. */
function findExpectedValue({ verb, success }: AnswerRecord, value: string | null): string | null {
  return verb === 'delete' || (verb === 'read' && !success) ? null : value;
}

function formatValue(value: string | null): string {
  return value === null ? 'no value' : `value ${value}`;
}
