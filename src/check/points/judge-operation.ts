import type { AnswerRecord } from '../../trace/classic/log-record.ts';
import { RESULT_TICKS } from './deadlines.ts';
import type { Group } from './group.ts';
import { formatAddress } from './group.ts';
import type { LoggedOperation } from './operation-log.ts';
import type { Finding } from './points-table.ts';

/** The results that the log of one operation must contain. */
export interface ExpectedResults {
  /** The result at each running replica. */
  readonly replicas: 'success' | 'fail';
  /** Allowed numbers of replicas with a result. */
  readonly counts: readonly number[];
  /** The single result of the coordinator. */
  readonly coordinator: 'success' | 'fail';
}

/**
 * Checks one operation: exactly the expected results, from distinct running nodes, in time, with the right
 * value.
 */
export function judgeOperation(operation: LoggedOperation, expected: ExpectedResults, group: Group): Finding {
  const { serverResults, coordinatorResults, request } = operation;
  for (const result of [...serverResults, ...coordinatorResults]) {
    const violation = findResultViolation(result, operation, group);
    if (violation !== undefined) return { violation };
  }
  const seen = formatResults(serverResults, coordinatorResults);
  const expectedText = `${expected.counts.join(' or ')} server ${expected.replicas} + 1 coordinator ${expected.coordinator}`;
  const isAsExpected =
    expected.counts.includes(serverResults.length) &&
    serverResults.every(({ success }) => success === (expected.replicas === 'success')) &&
    coordinatorResults.length === 1 &&
    coordinatorResults.every(({ success }) => success === (expected.coordinator === 'success'));
  if (!isAsExpected) return { violation: `${seen} instead of ${expectedText}` };
  const repeated = serverResults.find(
    ({ node }, i) => serverResults.findIndex((other) => other.node === node) !== i,
  );
  if (repeated !== undefined) return { violation: `${formatAddress(repeated.node)} answered twice` };
  const otherNode = coordinatorResults.find(({ node }) => node !== request.node);
  if (otherNode !== undefined)
    return { violation: `${formatAddress(otherNode.node)} answered as coordinator` };
  return { seen };
}

/** `3 server success + 1 coordinator fail` */
function formatResults(servers: readonly AnswerRecord[], coordinators: readonly AnswerRecord[]): string {
  return `${formatCounts(servers, 'server')} + ${formatCounts(coordinators, 'coordinator')}`;
}

function formatCounts(results: readonly AnswerRecord[], role: string): string {
  const succeeded = results.filter(({ success }) => success).length;
  const failed = results.length - succeeded;
  if (failed === 0) return succeeded === 0 ? `no ${role}` : `${succeeded} ${role} success`;
  return succeeded === 0 ? `${failed} ${role} fail` : `${succeeded} ${role} success + ${failed} ${role} fail`;
}

function findResultViolation(
  result: AnswerRecord,
  { request }: LoggedOperation,
  group: Group,
): string | undefined {
  const { node, tick, kind } = result;
  const name = `${kind} ${formatAddress(node)}`;
  if (!group.nodes.has(node)) return `${name} is not of the group`;
  const failedAt = group.failedAt(node);
  if (failedAt !== undefined && tick > failedAt)
    return `${name} answered at ${tick}, having failed at ${failedAt}`;
  if (tick < request.tick || tick > request.tick + RESULT_TICKS)
    return `${name} answered at ${tick} what was asked at ${request.tick}`;
  const value = findExpectedValue(result, request.value);
  if (result.value !== value)
    return `${name} said ${formatValue(result.value)} instead of ${formatValue(value)}`;
  return undefined;
}

/** The lines of deletes and of failed reads have no value. */
function findExpectedValue({ verb, success }: AnswerRecord, value: string | null): string | null {
  return verb === 'delete' || (verb === 'read' && !success) ? null : value;
}

function formatValue(value: string | null): string {
  return value === null ? 'no value' : `value ${value}`;
}
