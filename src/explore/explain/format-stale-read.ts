import { compareVersion } from '../../core/version.ts';
import { nodeName, valueName } from '../../trace/format/name.ts';
import type { CausalGraph } from './causal-graph.ts';
import type { LineDraft } from './line.ts';
import { findWrittenRecord, formatClient, formatWrittenValue } from './operation-facts.ts';
import type { OperationTrace } from './operation-trace.ts';
import { collectOperations } from './operation-trace.ts';

/** The version that an operation wrote or returned to its client. */
interface VisibleVersion {
  readonly operation: OperationTrace;
  readonly requestedAt: number;
  readonly repliedAt: number;
  readonly version: NonNullable<ReturnType<typeof findWrittenRecord>>['version'] | undefined;
}

/**
 * Describes the first stale read: one that returned an older version than an operation which had ended before the read
 * was requested. The line follows the reply to the read, so it is numbered between that event and the next.
 */
export function formatStaleRead(graph: CausalGraph, slice: readonly number[]): readonly LineDraft[] {
  const operations = collectOperations(graph, slice);
  const visibleVersions = operations.flatMap((operation) => findVisibleVersion(operation, operations) ?? []);
  for (const staleVersion of visibleVersions) {
    const { event } = staleVersion.operation.requested;
    if (event.operation.kind !== 'read') continue;
    const newerVersion = visibleVersions.find(
      (version) =>
        version.repliedAt < staleVersion.requestedAt &&
        version.operation.requested.event.operation.key === event.operation.key &&
        version.version !== undefined &&
        (staleVersion.version === undefined || compareVersion(staleVersion.version, version.version) < 0),
    );
    if (newerVersion === undefined || staleVersion.operation.replied === undefined) continue;
    const { eventIndex, tick } = staleVersion.operation.replied;
    const text = `so operation ${staleVersion.operation.id}, sent after operation ${newerVersion.operation.id} had ${formatEarlierResult(newerVersion.operation)}, returns an older value`;
    // A fractional index sorts the line between the reply and the next event.
    return [{ tick, eventIndex: eventIndex + 0.5, weight: 'strong', format: () => text }];
  }
  return [];
}

function formatEarlierResult(operation: OperationTrace): string {
  if (operation.requested.event.operation.kind !== 'read') return `written ${formatWrittenValue(operation)}`;
  const value = valueName(operation.decided?.event.value ?? null);
  return `shown ${value} to ${formatClient(operation)} through ${nodeName(operation.requested.event.node)}`;
}

function findVisibleVersion(
  operation: OperationTrace,
  operations: readonly OperationTrace[],
): VisibleVersion | undefined {
  const { requested, replied, decided } = operation;
  if (replied === undefined) return undefined;
  const { outcome } = replied.event;
  const isRead = requested.event.operation.kind === 'read';
  const hasResult =
    outcome.kind === 'ok' || (isRead && outcome.kind === 'failed' && outcome.reason === 'not-found');
  if (!hasResult) return undefined;
  const version = isRead
    ? (decided?.event.version ?? findReadVersion(operation, operations))
    : findWrittenRecord(operation)?.version;
  if (outcome.kind === 'ok' && version === undefined) return undefined;
  return { operation, requestedAt: requested.eventIndex, repliedAt: replied.eventIndex, version };
}

/** The result of a read at level one has no version, so the last write of the same value is taken. */
function findReadVersion(
  { requested, decided }: OperationTrace,
  operations: readonly OperationTrace[],
): VisibleVersion['version'] {
  const value = decided?.event.value ?? null;
  if (value === null) return undefined;
  const { key } = requested.event.operation;
  const writers = operations
    .map(findWrittenRecord)
    .filter((record) => record?.key === key && record.value === value);
  return writers.at(-1)?.version;
}
