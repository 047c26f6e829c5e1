import type { TraceEvent } from '../../sim/trace/event.ts';
import type { SingleMessage } from '../../store/node/message.ts';
import { listStoreMessages, mentionsAnyKey } from '../../store/simulated/split-message.ts';
import { readMessageKind } from './message-kinds.ts';

/** The event filter of the `replay` command. An undefined field matches every event. */
export interface EventFilter {
  /** The first and last tick, inclusive. */
  readonly from: number;
  readonly until: number;
  readonly node: number | undefined;
  /** Kinds of events, notes or messages. */
  readonly kinds: readonly string[] | undefined;
  readonly key: string | undefined;
  /** If set, the kinds and the texts of the user's messages count too. */
  readonly hasOwnNode?: boolean;
}

/**
 * Applies an `EventFilter`. Pass every event of the run to `matches` in order, since it has to see a request
 * in order to know which key the reply is about.
 */
export class EventSelection {
  readonly #filter: EventFilter;
  /** The IDs of the requests for the selected key. Replies carry only the request ID, not the key. */
  readonly #requestsForKey = new Set<number>();

  constructor(filter: EventFilter) {
    this.#filter = filter;
  }

  matches(event: TraceEvent): boolean {
    const { from, until, node, kinds, key, hasOwnNode } = this.#filter;
    if (key !== undefined && event.kind === 'requested' && event.operation.key === key)
      this.#requestsForKey.add(event.request);
    if (event.tick < from || event.tick > until) return false;
    if (node !== undefined && !involvesNode(event, node)) return false;
    const isOfKind = (kind: string): boolean =>
      listKinds(event).includes(kind) || (hasOwnNode === true && readMessageKind(event) === kind);
    if (kinds !== undefined && !kinds.some(isOfKind)) return false;
    if (key === undefined || listKeys(event).includes(key)) return true;
    if (hasOwnNode && mentionsAnyKey([key], getUserText(event))) return true;
    return listRequestIds(event).some(
      (request) => request !== undefined && this.#requestsForKey.has(request),
    );
  }
}

function listRequestIds(event: TraceEvent): readonly (number | undefined)[] {
  if ('request' in event) return [event.request];
  if (event.kind === 'noted') return 'request' in event.note ? [event.note.request] : [];
  if (!('message' in event)) return [];
  return listStoreMessages(event.message).map((singleMessage) =>
    'request' in singleMessage ? singleMessage.request : undefined,
  );
}

function involvesNode(event: TraceEvent, node: number): boolean {
  if ('node' in event && event.node === node) return true;
  if ('to' in event && event.to === node) return true;
  return 'from' in event && event.from === node;
}

/** Returns the kinds that select an event: its own kind, and that of any note or message that it carries. */
function listKinds(event: TraceEvent): readonly string[] {
  if (event.kind === 'noted') return [event.kind, event.note.kind];
  if (!('message' in event)) return [event.kind];
  return [event.kind, event.message.kind, ...listStoreMessages(event.message).map(({ kind }) => kind)];
}

/** Returns the text of a user's message, or of a line that a solution of the course has logged or printed. */
function getUserText(event: TraceEvent): string {
  if ('message' in event) return event.message.kind === 'guest' ? event.message.text : '';
  if (event.kind !== 'noted') return '';
  if (event.note.kind === 'logged') return event.note.line;
  return event.note.kind === 'printed' ? event.note.text : '';
}

function listKeys(event: TraceEvent): readonly string[] {
  if (event.kind === 'requested') return [event.operation.key];
  if (event.kind === 'surveyed') return event.records.map(({ key }) => key);
  if (event.kind === 'noted') return 'key' in event.note ? [event.note.key] : [];
  if (!('message' in event)) return [];
  return listStoreMessages(event.message).flatMap(listMessageKeys);
}

function listMessageKeys(message: SingleMessage): readonly string[] {
  switch (message.kind) {
    case 'replicate':
      return [message.record.key];
    case 'fetch':
      return [message.key];
    case 'fetched':
      return message.record === undefined ? [] : [message.record.key];
    case 'store':
      return message.records.map(({ key }) => key);
    case 'offer':
      return message.entries.map(({ key }) => key);
    case 'offered':
      return [...message.held, ...message.wanted].map(({ key }) => key);
    default:
      return [];
  }
}
