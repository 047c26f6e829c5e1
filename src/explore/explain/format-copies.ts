import { addToList } from '../../check/collections.ts';
import type { Key } from '../../core/ids.ts';
import type { StoredRecord } from '../../core/record.ts';
import { list } from '../../lib/words.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { formatDrop } from '../../trace/format/event.ts';
import { keyName, nodeName, valueName, versionName } from '../../trace/format/name.ts';
import type { CausalGraph } from './causal-graph.ts';
import type { Focus } from './focus.ts';
import type { LineDraft } from './line.ts';
import type { Fate } from './operation-trace.ts';
import { findDelivery } from './operation-trace.ts';

/**
 * Describes what happened to the stored copies of the focused keys apart from client operations: background
 * transfers between nodes, copies dropped by former replicas, and the final contents of each node.
 * @param slice the indexes of the events that are relevant to the failure
 */
export function formatCopies(
  graph: CausalGraph,
  slice: readonly number[],
  focus: Focus,
): readonly LineDraft[] {
  const { events } = graph;
  return [
    ...slice.flatMap((eventIndex): readonly LineDraft[] => {
      const event = events[eventIndex];
      if (event === undefined) return [];
      if (event.kind === 'sent') return formatTransfer(graph, eventIndex, event, focus);
      if (event.kind !== 'noted' || event.note.kind !== 'record-dropped') return [];
      const text = `${nodeName(event.node)} is no replica of ${keyName(event.note.key)} any more and drops its copy`;
      return [{ tick: event.tick, eventIndex, weight: 'plain', format: () => text }];
    }),
    ...formatSurveys(events, slice, focus),
  ];
}

/**
 * Describes a background transfer of focused keys. Returns nothing for other messages, including read
 * repairs.
 */
function formatTransfer(
  graph: CausalGraph,
  eventIndex: number,
  event: Extract<TraceEvent, { kind: 'sent' }>,
  { keys }: Focus,
): readonly LineDraft[] {
  const { message, node, to, tick } = event;
  if (message.kind !== 'store' || message.request !== undefined) return [];
  const records = message.records.filter(({ key }) => keys.has(key));
  if (records.length === 0) return [];
  const { fate } = findDelivery(graph, eventIndex, event);
  const text = `${nodeName(node)} hands ${list(records.map(formatRecord))} to ${nodeName(to)}; ${formatArrival(fate)}`;
  return [{ tick, eventIndex, weight: fate.kind === 'received' ? 'plain' : 'strong', format: () => text }];
}

function formatArrival(fate: Fate): string {
  if (fate.kind === 'received') return `it arrives at tick ${fate.tick}`;
  return fate.kind === 'dropped'
    ? `it does not arrive (${formatDrop(fate.reason)})`
    : 'it does not arrive before the end';
}

/**
 * Describes who holds each key at the end of the run, from the surveys (dumps of each node's final state).
 */
function formatSurveys(
  events: readonly TraceEvent[],
  slice: readonly number[],
  { keys }: Focus,
): readonly LineDraft[] {
  const surveys = slice.flatMap((eventIndex) => {
    const event = events[eventIndex];
    return event?.kind === 'surveyed' ? [{ eventIndex, event }] : [];
  });
  const lastSurvey = surveys[surveys.length - 1];
  if (lastSurvey === undefined) return [];
  return [...keys].map((key): LineDraft => {
    const nodesByContent = new Map<string, number[]>();
    const replicas = new Set<number>();
    for (const { event } of surveys) {
      const record = event.records.find((copy) => copy.key === key);
      for (const replica of record?.replicas ?? []) replicas.add(replica);
      if (record === undefined) continue;
      addToList(nodesByContent, formatContent(record), event.node);
    }
    const runningNodes = surveys.map(({ event }) => event.node);
    const text = `at the end ${formatHolders(key, nodesByContent, replicas, runningNodes)}`;
    return {
      tick: lastSurvey.event.tick,
      eventIndex: lastSurvey.eventIndex,
      weight: 'strong',
      format: () => text,
    };
  });
}

function formatHolders(
  key: Key,
  nodesByContent: ReadonlyMap<string, readonly number[]>,
  replicas: ReadonlySet<number>,
  runningNodes: readonly number[],
): string {
  if (nodesByContent.size === 0) return `no live node holds ${keyName(key)}`;
  const holders = new Set([...nodesByContent.values()].flat());
  const holderClauses = [...nodesByContent].map(
    ([content, nodes]) => `${list(nodes.map(nodeName))} ${nodes.length > 1 ? 'hold' : 'holds'} ${content}`,
  );
  const nodesWithoutCopy = [...replicas].filter((node) => !holders.has(node) && runningNodes.includes(node));
  const missingCopyClauses =
    nodesWithoutCopy.length === 0 ? [] : [`${list(nodesWithoutCopy.map(nodeName))}, a replica too, nothing`];
  return `of ${keyName(key)}, ${list([...holderClauses, ...missingCopyClauses])}`;
}

function formatRecord(record: StoredRecord): string {
  return `${keyName(record.key)} = ${formatContent(record)}`;
}

function formatContent({ value, version }: StoredRecord): string {
  return `${valueName(value)} (version ${versionName(version)})`;
}
