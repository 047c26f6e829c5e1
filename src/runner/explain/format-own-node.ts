import { formatValue } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { draftRequestLine } from './format-write.ts';
import { formatClient } from './operation-facts.ts';
import type { OperationTrace, ReplicaResult } from './operation-trace.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/** Tells an operation of an own node by what its replicas have served, since only the node understands its messages. */
export function draftOwnOperationLines(trace: OperationTrace, wording: Wording): readonly LineDraft[] {
  const { id, operation, coordinator, decided, replicaResults, replied } = trace;
  const { replicas = [] } = decided?.event ?? {};
  const lines = [
    draftRequestLine(
      trace,
      replicas.length === 0 ? '' : `, whose replicas are ${wording.names(replicas)}`,
      wording,
    ),
    ...replicaResults.map((result) =>
      draftLine(result, `${wording.name(result.node)} ${formatServed(result)} operation ${id}`),
    ),
  ];
  if (replied === undefined) return lines;
  const { outcome } = replied.event;
  const success = outcome.kind === 'ok' && operation.kind === 'read' ? formatValue(outcome.value) : 'ok';
  const reply = outcome.kind === 'ok' ? success : `${outcome.kind} (${outcome.reason})`;
  return [
    ...lines,
    draftLine(replied, `${wording.name(coordinator)} replies to ${formatClient(trace)}: ${reply}`),
  ];
}

export function formatServed({ note: { verb, success, value } }: Pick<ReplicaResult, 'note'>): string {
  if (verb === 'read') return `finds ${success ? formatValue(value) : 'no value'} for`;
  return success ? 'applies' : 'refuses';
}
