import { findMax, groupBy } from '../../check/collections.ts';
import type { StateClue } from '../../sim/scenario/own-node.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { formatValue } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { draftRequestLine } from './format-write.ts';
import { readMessageKind } from './message-kinds.ts';
import { formatClient } from './operation-facts.ts';
import type { OperationTrace, ReplicaResult } from './operation-trace.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

const MAX_MESSAGE_LENGTH = 200;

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

/**
 * Quotes a member's last message to the observer before that node last removed it by `tick`, and its last one after
 * the removal. Only the most frequent kind of message counts, since heartbeats outnumber the rest.
 */
export function draftLastMessages(
  events: readonly TraceEvent[],
  { observer, member, tick = Infinity }: StateClue,
): readonly LineDraft[] {
  if (observer === undefined) return [];
  const receipts = events.flatMap((event, eventIndex) =>
    event.kind === 'received' &&
    event.node === observer &&
    event.from === member &&
    event.message.kind === 'guest'
      ? [{ tick: event.tick, eventIndex, text: event.message.text, kind: readMessageKind(event) }]
      : [],
  );
  const [kind, messages = []] =
    findMax([...groupBy(receipts, ({ kind }) => kind)], (a, b) => a[1].length - b[1].length) ?? [];
  const name = `${kind === undefined ? '' : `${kind} `}message from n${member}`;
  const quote = (receipt: (typeof receipts)[number], when: string): LineDraft => {
    const { text } = receipt;
    const start = text.length > MAX_MESSAGE_LENGTH ? `${text.slice(0, MAX_MESSAGE_LENGTH)}…` : text;
    return draftLine(receipt, `n${observer} receives its last ${name}${when}: ${start}`, 'strong');
  };
  const removalIndex = events.findLastIndex(
    (event) =>
      event.kind === 'noted' &&
      event.node === observer &&
      event.tick <= tick &&
      event.note.kind === 'member-removed' &&
      event.note.member === member,
  );
  const before = messages.findLast(({ eventIndex }) => eventIndex < removalIndex);
  const after = messages.findLast(({ eventIndex }) => eventIndex > removalIndex);
  const suffix = removalIndex < 0 ? '' : ' after the removal';
  const end = { tick: events.at(-1)?.tick ?? 0, eventIndex: events.length - 1 };
  return [
    ...(before ? [quote(before, ' before the removal')] : []),
    after ? quote(after, suffix) : draftLine(end, `n${observer} has received no ${name}${suffix}`, 'strong'),
  ];
}
