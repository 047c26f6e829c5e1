import type { Version } from '../../core/version.ts';
import { compareVersion } from '../../core/version.ts';
import { nodeName, valueName } from '../../trace/format/name.ts';
import type { CausalGraph } from './causal-graph.ts';
import type { LineDraft } from './line.ts';
import { findWrittenRecord, formatClient, formatWrittenValue } from './operation-facts.ts';
import type { OperationTrace } from './operation-trace.ts';
import { collectOperations } from './operation-trace.ts';

/** A completed operation, with the record version that it wrote or read. */
interface CompletedOperation {
  readonly operation: OperationTrace;
  readonly requestIndex: number;
  readonly replyIndex: number;
  /** Undefined for a read that found nothing. */
  readonly version: Version | undefined;
}

/**
 * Describes the first stale read, if any: a read that returned an older version than an operation that had
 * completed before the read began.
 * @param slice the indexes of the events that are relevant to the failure
 */
export function formatStaleRead(graph: CausalGraph, slice: readonly number[]): readonly LineDraft[] {
  const operations = collectOperations(graph, slice);
  const completedOperations = operations.flatMap(
    (operation) => toCompletedOperation(operation, operations) ?? [],
  );
  for (const read of completedOperations) {
    const { kind, key } = read.operation.requested.event.operation;
    if (kind !== 'read') continue;
    const newerOperation = completedOperations.find(
      ({ operation, replyIndex, version }) =>
        replyIndex < read.requestIndex &&
        operation.requested.event.operation.key === key &&
        version !== undefined &&
        (read.version === undefined || compareVersion(read.version, version) < 0),
    );
    if (newerOperation === undefined || read.operation.replied === undefined) continue;
    const { eventIndex, tick } = read.operation.replied;
    const text = `so operation ${read.operation.id}, sent after operation ${newerOperation.operation.id} had ${formatEarlierResult(newerOperation.operation)}, returns an older value`;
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

/** Returns undefined if the operation has no definite result, or if its version cannot be determined. */
function toCompletedOperation(
  operation: OperationTrace,
  operations: readonly OperationTrace[],
): CompletedOperation | undefined {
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
  // Only a read that found nothing legitimately has no version.
  if (outcome.kind === 'ok' && version === undefined) return undefined;
  return { operation, requestIndex: requested.eventIndex, replyIndex: replied.eventIndex, version };
}

/**
 * Infers the version of a read at level `one`, whose result has none, from the last write of the same value.
 */
function findReadVersion(
  { requested, decided }: OperationTrace,
  operations: readonly OperationTrace[],
): Version | undefined {
  const value = decided?.event.value ?? null;
  if (value === null) return undefined;
  const { key } = requested.event.operation;
  const matchingRecords = operations
    .map(findWrittenRecord)
    .filter((record) => record?.key === key && record.value === value);
  return matchingRecords.at(-1)?.version;
}
