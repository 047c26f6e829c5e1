import type { TraceWitness } from '../../check/trace/witness.ts';
import type { Key, NodeId, RequestId } from '../../core/ids.ts';
import type { Level } from '../../core/operation.ts';
import { resolveSettings } from '../../core/profiles.ts';
import type { Settings } from '../../core/settings.ts';
import { CHECKER_MEANINGS } from '../../scenario/expectation.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { JudgedRow } from '../judge.ts';
import { mentionsKey } from '../split-message.ts';
import { CausalGraph } from './causal-graph.ts';
import type { Focus } from './focus.ts';
import { createFocus } from './focus.ts';
import { formatCalls } from './format-calls.ts';
import { formatCopies } from './format-copies.ts';
import { formatActiveLinkFaults, formatEarlierCrashes, formatFaults } from './format-faults.ts';
import { findObservedMembers, formatObservations } from './format-members.ts';
import { formatNotes, isDecision } from './format-protocol-notes.ts';
import { formatRead } from './format-read.ts';
import { formatReplicaChanges } from './format-replica-changes.ts';
import { formatSettings } from './format-settings.ts';
import { formatStaleRead } from './format-stale-read.ts';
import { formatEarlierWrite, formatWrite } from './format-write.ts';
import { formatActiveHostFaults } from './host-faults.ts';
import type { LineDraft, StoryLine } from './line.ts';
import { composeLines } from './line.ts';
import type { OperationTrace } from './operation-trace.ts';
import { collectOperations } from './operation-trace.ts';
import type { Recording } from './recording.ts';
import { findServedRequests, formatServedRequests } from './served-requests.ts';
import { findEventIndexes, selectSlice } from './slice.ts';
import { WriterIndex } from './writer-index.ts';

/** A step-by-step explanation of one failure, as shown by `explain`, the HTML report and the dashboard. */
export interface Story {
  readonly checker: string;
  /** What the checker requires. */
  readonly meaning: string;
  /** Whether the testcase expects the violation. */
  readonly isExpected: boolean;
  /** The violation in one sentence. */
  readonly why: string;
  /** The settings and faults that mattered. */
  readonly conditions: readonly string[];
  /** The steps, in trace order. */
  readonly lines: readonly StoryLine[];
  /** The tick range that the story covers. */
  readonly from: number;
  readonly to: number;
  /** The indexes of the events that the story is based on. */
  readonly slice: readonly number[];
}

/**
 * Explains why a checker failed.
 *
 * Starting from the witness (the events that prove the violation), this determines which keys, nodes and
 * requests are involved (the focus), selects the causally preceding events about them (the slice), and
 * describes those.
 * @param row the result of the failed checker
 */
export function explainFailure(recording: Recording, row: JudgedRow, witness: TraceWitness): Story {
  const { events, scenario } = recording;
  const graph = new CausalGraph(events);
  const witnessIndexes = findEventIndexes(graph, witness.events);
  const ticks = witnessIndexes.map((eventIndex) => events[eventIndex]?.tick ?? 0);
  // The causes of a decision or a failed assertion can lie anywhere earlier, so such a story starts at tick
  // 0.
  const from = witness.events.some(isDecision) ? 0 : Math.min(...ticks);
  const focus = createFocus(witness);
  // A story about stored copies runs to the end, where the nodes' final state is recorded.
  const to = focus.includesCopies ? (events[events.length - 1]?.tick ?? 0) : Math.max(...ticks);
  const storyPart = focus.includesMembership
    ? formatMembership(graph, witness, witnessIndexes, focus)
    : formatOperations(graph, witnessIndexes, focus, resolveSettings(scenario));
  const calls = formatCalls(events, witness, scenario);
  // The ticks whose faults get lines of their own. Faults from before then are listed as conditions.
  const span = { from: focus.includesMembership ? 0 : from, to: calls?.lastTick ?? to };
  const drafts = [
    ...storyPart.drafts,
    ...(calls?.drafts ?? []),
    ...formatNotes(events, storyPart.slice, from),
    ...formatServedRequests(findServedRequests(events, witness.events)),
    ...formatFaults(events, storyPart.slice, span, scenario),
    ...(focus.includesAllHosts ? formatEarlierCrashes(events, span.from, scenario) : []),
  ];
  return {
    checker: row.checker,
    meaning: CHECKER_MEANINGS[row.checker],
    isExpected: row.met,
    why: witness.why,
    conditions: [
      ...formatSettings(scenario, storyPart.levels),
      ...formatActiveLinkFaults(events, span.from, scenario),
      ...formatActiveHostFaults(events, span.from, scenario, storyPart.nodes),
    ],
    lines: composeLines([...drafts, ...formatStaleRead(graph, storyPart.slice)]),
    from,
    to,
    slice: storyPart.slice,
  };
}

/** The main part of a story, which is about either membership or client operations. */
interface StoryPart {
  readonly drafts: readonly LineDraft[];
  readonly slice: readonly number[];
  /** The consistency levels of the operations in the story. */
  readonly levels: ReadonlySet<Level>;
  readonly nodes: ReadonlySet<NodeId>;
}

function formatMembership(
  graph: CausalGraph,
  { events }: TraceWitness,
  witnessIndexes: readonly number[],
  focus: Focus,
): StoryPart {
  const lastIndex = Math.max(...witnessIndexes);
  return {
    drafts: findObservedMembers(events).flatMap((pair) => formatObservations(graph.events, pair, lastIndex)),
    slice: selectSlice(graph, witnessIndexes, focus),
    levels: new Set(),
    nodes: focus.nodes,
  };
}

/**
 * Describes the operations of the witness (the "main" ones) in full, and each write that explains one of
 * their values in a single line.
 */
function formatOperations(
  graph: CausalGraph,
  witnessIndexes: readonly number[],
  focus: Focus,
  settings: Settings,
): StoryPart {
  const { events } = graph;
  const mainRequests = focus.requests;
  const surveyIndexes = focus.includesCopies ? findSurveyIndexes(events) : [];
  const backgroundWrites = findBackgroundWrites(events, focus, witnessIndexes);
  const requests = new Set([...mainRequests, ...backgroundWrites]);
  const nodes = new Set([...focus.nodes, ...findInvolvedNodes(events, mainRequests)]);
  const hosts = new Set([...nodes, ...findProtocolNodes(events, focus.keys)]);
  const extendedFocus: Focus = { ...focus, requests, nodes, hosts };
  const slice = selectSlice(graph, [...witnessIndexes, ...surveyIndexes], extendedFocus);
  const operations = collectOperations(graph, slice);
  const isMain = ({ id }: OperationTrace) => mainRequests.has(id);
  const writes = operations.filter((operation) => operation.requested.event.operation.kind !== 'read');
  const drafts = operations.flatMap((operation): readonly LineDraft[] => {
    const { kind, key } = operation.requested.event.operation;
    if (!isMain(operation)) return [formatEarlierWrite(operation)];
    if (kind !== 'read') return formatWrite(operation, settings);
    const writesOfKey = writes.filter(
      (write) => isMain(write) && write.requested.event.operation.key === key,
    );
    return formatRead(operation, writesOfKey);
  });
  const mainOperations = operations.filter(isMain);
  const replicaChanges = formatReplicaChanges(events, mainOperations);
  const copyLines = focus.includesCopies ? formatCopies(graph, slice, extendedFocus) : [];
  const levels = new Set(
    mainOperations.map(({ requested }) => requested.event.operation.level ?? settings.level),
  );
  return { drafts: [...drafts, ...replicaChanges, ...copyLines], slice, levels, nodes: extendedFocus.nodes };
}

/**
 * Finds the writes that provide context: those whose values the focused reads saw, and those whose records
 * the nodes still hold at the end.
 */
function findBackgroundWrites(
  events: readonly TraceEvent[],
  { requests, keys }: Focus,
  witnessIndexes: readonly number[],
): ReadonlySet<RequestId> {
  const firstIndex = Math.min(...witnessIndexes);
  const lastIndex = Math.max(...witnessIndexes);
  const writers = new WriterIndex(events);
  const backgroundWrites = new Set<RequestId>();
  for (const [eventIndex, event] of events.entries()) {
    if (event.kind === 'noted' && event.note.kind === 'operation-judged') {
      const { request, verb, key, value } = event.note;
      if (eventIndex > lastIndex || !requests.has(request) || verb !== 'read' || value === null) continue;
      const writer = writers.findByValue(key, value, firstIndex);
      if (writer !== undefined) backgroundWrites.add(writer);
    }
    if (event.kind !== 'surveyed') continue;
    for (const { key, version } of event.records) {
      const writer = keys.has(key) ? writers.findByVersion(key, version) : undefined;
      if (writer !== undefined) backgroundWrites.add(writer);
    }
  }
  return backgroundWrites;
}

/** Returns the coordinators of the requests, and all nodes that exchanged messages for them. */
function findInvolvedNodes(
  events: readonly TraceEvent[],
  requests: ReadonlySet<RequestId>,
): readonly NodeId[] {
  return events.flatMap((event): readonly NodeId[] => {
    if (event.kind === 'requested') return requests.has(event.request) ? [event.node] : [];
    if (event.kind !== 'sent') return [];
    const { message } = event;
    const request = 'request' in message ? message.request : undefined;
    return request !== undefined && requests.has(request) ? [event.node, event.to] : [];
  });
}

/** Returns the custom protocol nodes that were sent a message mentioning one of the keys. */
function findProtocolNodes(events: readonly TraceEvent[], keys: ReadonlySet<Key>): readonly NodeId[] {
  return events.flatMap((event): readonly NodeId[] => {
    if (event.kind !== 'sent' || event.message.kind !== 'guest') return [];
    return mentionsKey(keys, event.message.text) ? [event.to] : [];
  });
}

/** Returns the indexes of the surveys, the events that record each node's final state. */
function findSurveyIndexes(events: readonly TraceEvent[]): readonly number[] {
  return [...events.entries()].flatMap(([eventIndex, { kind }]) => (kind === 'surveyed' ? [eventIndex] : []));
}
