import { joinWithAnd } from '../../base/lib/words.ts';
import type { Key } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { addToList } from '../../check/collections.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { formatKey, formatValue, formatVersion, nodeName } from '../../sim/trace/format/name.ts';
import { formatDrop } from '../../sim/trace/format-event.ts';
import type { CausalGraph } from './causal-graph.ts';
import type { Focus } from './focus.ts';
import { findDelivery, type PacketFate } from './operation-trace.ts';
import { draftLine, type LineDraft } from './steps/line.ts';

/**
 * Drafts the lines of a failure explanation that follow the stored copies of the failing keys: background
 * transfers between nodes, copies dropped by former replicas, and what each node holds at the end.
 */
export function draftCopyLines(
  graph: CausalGraph,
  relevantIndexes: readonly number[],
  focus: Focus,
): readonly LineDraft[] {
  const { events } = graph;
  return [
    ...relevantIndexes.flatMap((eventIndex): readonly LineDraft[] => {
      const event = events[eventIndex];
      if (event === undefined) return [];
      if (event.kind === 'sent') return draftTransferLine(graph, eventIndex, event, focus);
      if (event.kind !== 'noted' || event.note.kind !== 'record-dropped') return [];
      const text = `${nodeName(event.node)} is no longer a replica of ${formatKey(event.note.key)} and drops its copy`;
      return [draftLine({ tick: event.tick, eventIndex }, text)];
    }),
    ...draftFinalStateLines(events, relevantIndexes, focus),
  ];
}

/** Describes a background transfer of the failing keys. Returns nothing for other messages. */
function draftTransferLine(
  graph: CausalGraph,
  eventIndex: number,
  event: Extract<TraceEvent, { kind: 'sent' }>,
  { keys }: Focus,
): readonly LineDraft[] {
  const { message, node, to, tick } = event;
  // A `store` that belongs to a request is a read repair, which is described with its read.
  if (message.kind !== 'store' || message.request !== undefined) return [];
  const records = message.records.filter(({ key }) => keys.has(key));
  if (records.length === 0) return [];
  const { fate } = findDelivery(graph, eventIndex, event);
  const text = `${nodeName(node)} hands ${joinWithAnd(records.map(formatRecord))} to ${nodeName(to)}; ${formatArrival(fate)}`;
  return [draftLine({ tick, eventIndex }, text, fate.kind === 'received' ? 'plain' : 'strong')];
}

function formatArrival(fate: PacketFate): string {
  if (fate.kind === 'received') return `it arrives at tick ${fate.tick}`;
  return fate.kind === 'dropped'
    ? `it does not arrive (${formatDrop(fate.reason)})`
    : 'it does not arrive before the end';
}

/** Describes who holds each key at the end, from the `surveyed` events (each node's final state). */
function draftFinalStateLines(
  events: readonly TraceEvent[],
  relevantIndexes: readonly number[],
  { keys }: Focus,
): readonly LineDraft[] {
  const surveys = relevantIndexes.flatMap((eventIndex) => {
    const event = events[eventIndex];
    return event?.kind === 'surveyed' ? [{ ...event, eventIndex }] : [];
  });
  const lastSurvey = surveys.at(-1);
  if (lastSurvey === undefined) return [];
  return [...keys].map((key): LineDraft => {
    const nodesByContent = new Map<string, number[]>();
    const replicas = new Set<number>();
    for (const { node, records } of surveys) {
      const record = records.find((copy) => copy.key === key);
      if (record === undefined) continue;
      for (const replica of record.replicas ?? []) replicas.add(replica);
      addToList(nodesByContent, formatContent(record), node);
    }
    const runningNodes = surveys.map(({ node }) => node);
    return draftLine(
      lastSurvey,
      `at the end, ${formatHolders(key, nodesByContent, replicas, runningNodes)}`,
      'strong',
    );
  });
}

function formatHolders(
  key: Key,
  nodesByContent: ReadonlyMap<string, readonly number[]>,
  replicas: ReadonlySet<number>,
  runningNodes: readonly number[],
): string {
  if (nodesByContent.size === 0) return `no live node holds ${formatKey(key)}`;
  const holders = new Set([...nodesByContent.values()].flat());
  const clauses = [...nodesByContent].map(
    ([content, nodes]) => `${formatNodeList(nodes, 'holds', 'hold')} ${formatKey(key)} = ${content}`,
  );
  const emptyReplicas = [...replicas].filter((node) => !holders.has(node) && runningNodes.includes(node));
  if (emptyReplicas.length > 0)
    clauses.push(`${formatNodeList(emptyReplicas, 'is a replica but has', 'are replicas but have')} no copy`);
  return clauses.join('; ');
}

function formatNodeList(nodes: readonly number[], singularVerb: string, pluralVerb: string): string {
  return `${joinWithAnd(nodes.map(nodeName))} ${nodes.length > 1 ? pluralVerb : singularVerb}`;
}

function formatRecord(record: StoredRecord): string {
  return `${formatKey(record.key)} = ${formatContent(record)}`;
}

function formatContent({ value, version }: StoredRecord): string {
  return `${formatValue(value)} (version ${formatVersion(version)})`;
}
