import type { NodeId, RequestId } from '../../core/ids.ts';
import type { SingleMessage } from '../../core/message.ts';
import type { Note } from '../../core/note.ts';
import type { DropReason, TraceEvent } from '../../trace/event.ts';
import { splitMessage } from '../split-message.ts';
import type { CausalGraph } from './causal-graph.ts';

type EventOf<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { readonly kind: Kind }>;
type NoteOf<Kind extends Note['kind']> = Extract<Note, { readonly kind: Kind }>;

/** An event with its index in the trace. */
export interface NumberedEvent<Event> {
  readonly eventIndex: number;
  readonly tick: number;
  readonly event: Event;
}

/** What happened to a packet. `under-way` means that it was still in flight when the run ended. */
export type Fate =
  | { readonly kind: 'received'; readonly eventIndex: number; readonly tick: number }
  | {
      readonly kind: 'dropped';
      readonly eventIndex: number;
      readonly tick: number;
      readonly reason: DropReason;
    }
  | { readonly kind: 'under-way' };

/** A packet, from its send event to its delivery or drop. */
export interface Delivery {
  readonly sent: NumberedEvent<EventOf<'sent'>>;
  readonly fate: Fate;
}

/** How one replica handled its part of an operation. */
export interface ReplicaResult {
  readonly eventIndex: number;
  readonly tick: number;
  readonly node: NodeId;
  readonly note: NoteOf<'operation-judged'>;
}

/**
 * The events and packets of one client operation, grouped by role. The `format-*` modules turn it into text.
 */
export interface OperationTrace {
  readonly id: RequestId;
  readonly requested: NumberedEvent<EventOf<'requested'>>;
  /** Packets from the coordinator to the replicas, including retries. */
  readonly replicaRequests: readonly Delivery[];
  /** Packets from the replicas to the coordinator. */
  readonly replicaReplies: readonly Delivery[];
  /** Read repair packets from the coordinator to outdated replicas. */
  readonly repairs: readonly Delivery[];
  readonly replicaResults: readonly ReplicaResult[];
  /** The coordinator's decision on the result. */
  readonly decided: NumberedEvent<NoteOf<'operation-decided'>> | undefined;
  readonly replied: NumberedEvent<EventOf<'replied'>> | undefined;
  /** The client's timeout. */
  readonly gaveUp: NumberedEvent<EventOf<'gave-up'>> | undefined;
}

/** Finds the delivery or drop of a packet. If it was duplicated, the first delivery wins. */
export function findDelivery(graph: CausalGraph, eventIndex: number, event: EventOf<'sent'>): Delivery {
  const sent = { eventIndex, tick: event.tick, event };
  const endIndexes = graph.findEnds(eventIndex);
  const receiveIndex = endIndexes.find((index) => graph.events[index]?.kind === 'received');
  const endIndex = receiveIndex ?? endIndexes[0];
  const end = endIndex === undefined ? undefined : graph.events[endIndex];
  if (endIndex === undefined || end === undefined) return { sent, fate: { kind: 'under-way' } };
  if (end.kind === 'dropped')
    return { sent, fate: { kind: 'dropped', eventIndex: endIndex, tick: end.tick, reason: end.reason } };
  return { sent, fate: { kind: 'received', eventIndex: endIndex, tick: end.tick } };
}

/**
 * Groups events by client operation. Operations whose request is not among the events are dropped.
 * @param slice the indexes of the events, ascending
 */
export function collectOperations(graph: CausalGraph, slice: readonly number[]): readonly OperationTrace[] {
  const drafts = new Map<RequestId, OperationDraft>();
  for (const eventIndex of slice) {
    const event = graph.events[eventIndex];
    if (event !== undefined) addEvent(drafts, graph, eventIndex, event);
  }
  // The `requested` event of an operation may lie outside the slice.
  return [...drafts.values()].flatMap(({ requested, ...rest }) =>
    requested === undefined ? [] : [{ ...rest, requested }],
  );
}

/** A mutable `OperationTrace` that is still being collected. */
interface OperationDraft {
  readonly id: RequestId;
  requested: NumberedEvent<EventOf<'requested'>> | undefined;
  readonly replicaRequests: Delivery[];
  readonly replicaReplies: Delivery[];
  readonly repairs: Delivery[];
  readonly replicaResults: ReplicaResult[];
  decided: NumberedEvent<NoteOf<'operation-decided'>> | undefined;
  replied: NumberedEvent<EventOf<'replied'>> | undefined;
  gaveUp: NumberedEvent<EventOf<'gave-up'>> | undefined;
}

function addEvent(
  drafts: Map<RequestId, OperationDraft>,
  graph: CausalGraph,
  eventIndex: number,
  event: TraceEvent,
): void {
  const { tick } = event;
  switch (event.kind) {
    case 'requested':
      findOrAddDraft(drafts, event.request).requested ??= { eventIndex, tick, event };
      return;
    case 'replied':
      findOrAddDraft(drafts, event.request).replied ??= { eventIndex, tick, event };
      return;
    case 'gave-up':
      findOrAddDraft(drafts, event.request).gaveUp ??= { eventIndex, tick, event };
      return;
    case 'noted': {
      const { note, node } = event;
      if (note.kind === 'operation-judged')
        findOrAddDraft(drafts, note.request).replicaResults.push({ eventIndex, tick, node, note });
      if (note.kind === 'operation-decided')
        findOrAddDraft(drafts, note.request).decided ??= { eventIndex, tick, event: note };
      return;
    }
    case 'sent': {
      // A packet can bundle the messages of several operations. Each of them shares the packet's fate.
      for (const message of splitMessage(event.message)) {
        const destination = classifyMessage(message);
        const sent = { ...event, message };
        if (destination !== undefined)
          findOrAddDraft(drafts, destination.request)[destination.list].push(
            findDelivery(graph, eventIndex, sent),
          );
      }
      return;
    }
    default:
      return;
  }
}

/** Returns the request that a message belongs to, and the `OperationTrace` list that it goes into. */
function classifyMessage(
  message: SingleMessage,
):
  | { readonly request: RequestId; readonly list: 'replicaRequests' | 'replicaReplies' | 'repairs' }
  | undefined {
  switch (message.kind) {
    case 'replicate':
    case 'fetch':
      return { request: message.request, list: 'replicaRequests' };
    case 'replicated':
    case 'fetched':
      return { request: message.request, list: 'replicaReplies' };
    case 'prepare':
    case 'accept':
      return message.request === undefined
        ? undefined
        : { request: message.request, list: 'replicaRequests' };
    case 'promised':
    case 'accepted':
      return message.request === undefined ? undefined : { request: message.request, list: 'replicaReplies' };
    case 'store':
      return message.request === undefined ? undefined : { request: message.request, list: 'repairs' };
    default:
      return undefined;
  }
}

function findOrAddDraft(drafts: Map<RequestId, OperationDraft>, id: RequestId): OperationDraft {
  const existingDraft = drafts.get(id);
  if (existingDraft !== undefined) return existingDraft;
  const draft: OperationDraft = {
    id,
    requested: undefined,
    replicaRequests: [],
    replicaReplies: [],
    repairs: [],
    replicaResults: [],
    decided: undefined,
    replied: undefined,
    gaveUp: undefined,
  };
  drafts.set(id, draft);
  return draft;
}
