import { compareVersion, type Version } from '../../base/model/version.ts';
import { formatValue, nodeName } from '../../sim/trace/format/name.ts';
import type { CausalGraph } from './causal-graph.ts';
import { findWrittenRecord, formatClient, formatWrittenValue } from './operation-facts.ts';
import { collectOperations, type OperationTrace } from './operation-trace.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/** A completed operation, with the record version that it wrote or read. */
interface CompletedOperation {
  readonly trace: OperationTrace;
  /** The event in which the client got its reply. */
  readonly reply: NonNullable<OperationTrace['replied']>;
  /** Undefined for a read that found nothing. */
  readonly version: Version | undefined;
}

/** Drafts the line of a failure explanation that points out the first stale read, if there is one. */
export function draftStaleReadLine(
  graph: CausalGraph,
  relevantIndexes: readonly number[],
): readonly LineDraft[] {
  const traces = collectOperations(graph, relevantIndexes);
  const completed = traces.flatMap((trace) => toCompletedOperation(trace, traces) ?? []);
  for (const read of completed.filter(({ trace }) => trace.operation.kind === 'read')) {
    const newer = completed.find((other) => isStaleAfter(read, other))?.trace;
    if (newer === undefined) continue;
    const text = `so operation ${read.trace.id}, sent after operation ${newer.id} had ${formatEarlierResult(newer)}, returns an older value`;
    // A fractional index sorts the line between the reply and the next event.
    return [draftLine({ tick: read.reply.tick, eventIndex: read.reply.eventIndex + 0.5 }, text, 'strong')];
  }
  return [];
}

/** Whether the read returned an older version than `other`, which had completed before the read began. */
function isStaleAfter(read: CompletedOperation, other: CompletedOperation): boolean {
  return (
    other.reply.eventIndex < read.trace.requested.eventIndex &&
    other.trace.operation.key === read.trace.operation.key &&
    other.version !== undefined &&
    (read.version === undefined || compareVersion(read.version, other.version) < 0)
  );
}

function formatEarlierResult(trace: OperationTrace): string {
  if (trace.operation.kind !== 'read') return `written ${formatWrittenValue(trace)}`;
  const value = formatValue(trace.decided?.event.value ?? null);
  return `shown ${value} to ${formatClient(trace)} through ${nodeName(trace.coordinator)}`;
}

/** Returns undefined if the operation has no definite result, or if its version cannot be determined. */
function toCompletedOperation(
  trace: OperationTrace,
  traces: readonly OperationTrace[],
): CompletedOperation | undefined {
  const { operation, replied, decided } = trace;
  if (replied === undefined) return undefined;
  const { outcome } = replied.event;
  const isRead = operation.kind === 'read';
  const hasResult =
    outcome.kind === 'ok' || (isRead && outcome.kind === 'failed' && outcome.reason === 'not-found');
  if (!hasResult) return undefined;
  // `decided` is the coordinator's own note of the result, made just before it replies.
  const version = isRead
    ? (decided?.event.version ?? findReadVersion(trace, traces))
    : findWrittenRecord(trace)?.version;
  // Only a read that found nothing legitimately has no version.
  if (outcome.kind === 'ok' && version === undefined) return undefined;
  return { trace, reply: replied, version };
}

/** Infers the version of a read at level `one`, which has none, from the last write of the same value. */
function findReadVersion(
  { operation: { key }, decided }: OperationTrace,
  traces: readonly OperationTrace[],
): Version | undefined {
  const value = decided?.event.value ?? null;
  if (value === null) return undefined;
  const matchingRecords = traces
    .map(findWrittenRecord)
    .filter((record) => record?.key === key && record.value === value);
  return matchingRecords.at(-1)?.version;
}
