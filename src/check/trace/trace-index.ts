/**
 * Sorts the events of a run by subject for the checkers. It takes only rare events: all but packets, timers and disk
 * writes.
 */
import type { NodeId, RequestId } from '../../core/ids.ts';
import type { OperationResult } from '../../core/operation.ts';
import type { Tick } from '../../core/time.ts';
import type { AnyNote } from '../../trace/custom-protocol.ts';
import type { RareEvent } from '../../trace/event.ts';

type EventOf<Kind extends RareEvent['kind']> = Extract<RareEvent, { readonly kind: Kind }>;

/**
 * An event with its position among all rare events, counted from 0, which also orders events of the same tick.
 */
export interface IndexedEvent<Event extends RareEvent = RareEvent> {
  readonly position: number;
  readonly event: Event;
}

/** A note, by which a node records a step of its own in the trace, with its event. */
export interface IndexedNote<Kind extends AnyNote['kind']> {
  readonly position: number;
  readonly event: EventOf<'noted'>;
  readonly note: Extract<AnyNote, { readonly kind: Kind }>;
}

/**
 * All events of one client request, each list in order. A correct run has at most one of each, except for the
 * results of replicas.
 */
export interface RequestEvents {
  readonly id: RequestId;
  readonly requested: IndexedEvent<EventOf<'requested'>>[];
  /** What each replica did with the operation. */
  readonly judged: IndexedNote<'operation-judged'>[];
  /** The result that the coordinator decided on. */
  readonly decided: IndexedNote<'operation-decided'>[];
  readonly replied: IndexedEvent<EventOf<'replied'>>[];
  readonly gaveUp: IndexedEvent<EventOf<'gave-up'>>[];
}

/** A call to a program, with its reply. */
export interface Call {
  readonly called: IndexedEvent<EventOf<'called'>>;
  /** Undefined until the reply or the timeout. */
  returned: IndexedEvent<EventOf<'returned'>> | undefined;
}

/**
 * An event of a host or a link, or a note about members: what the checks of failure detectors and data movement need.
 */
export type FaultOrMemberEvent = Exclude<
  RareEvent,
  EventOf<
    | 'requested'
    | 'replied'
    | 'gave-up'
    | 'keys-requested'
    | 'keys-replied'
    | 'watch-opened'
    | 'watch-told'
    | 'watch-closed'
    | 'surveyed'
    | 'called'
    | 'returned'
    | 'disk-changed'
    | 'disk-damaged'
    | 'node-copied'
    | 'act-skipped'
  >
>;

/** The rare events of one run by subject. Filled in order, and read by checkers after the run. */
export class TraceIndex {
  /** By request number. */
  readonly requests = new Map<RequestId, RequestEvents>();
  /** The members and records of each running node at the end of the run. */
  readonly surveys: EventOf<'surveyed'>[] = [];
  /** Including the notes `member-joined`, `member-removed` and `records-sent`. */
  readonly faultAndMemberEvents: IndexedEvent<FaultOrMemberEvent>[] = [];
  readonly expiredRecords: IndexedNote<'record-expired'>[] = [];
  readonly purgedTombstones: IndexedNote<'tombstone-purged'>[] = [];
  /** Epochs of the agreed ring, as they took effect at each node. */
  readonly adoptedEpochs: IndexedNote<'epoch-adopted'>[] = [];
  /** Final decisions of custom protocols. */
  readonly decisions: IndexedNote<'decided'>[] = [];
  /** Names of assertions by `always` that a node reached and that were true. */
  readonly passedAssertions = new Set<string>();
  /** Assertions of services that were false. */
  readonly failedAssertions: IndexedNote<'claim-failed'>[] = [];
  /** Disks with corrupt entries, found at a restart. */
  readonly corruptDisks: IndexedEvent<EventOf<'disk-damaged'>>[] = [];
  /** Requests to list keys, and their replies. */
  readonly listings: IndexedEvent<EventOf<'keys-requested' | 'keys-replied'>>[] = [];
  /** The changes that watching clients received, and the beginnings and ends of watches. */
  readonly watches: IndexedEvent<EventOf<'watch-opened' | 'watch-told' | 'watch-closed'>>[] = [];
  /** Calls to programs by their number, in order. */
  readonly calls = new Map<number, Call>();
  /** The end of all faults. */
  healed: IndexedEvent<EventOf<'healed'>> | undefined;
  /** The tick of the latest event. */
  lastTick = 0 as Tick;
  #nextPosition = 0;
  /**
   * By host that runs a second process of another node: that other node. Notes of the process count as those of the node.
   */
  readonly #originals = new Map<NodeId, NodeId>();

  add(event: RareEvent): void {
    const position = this.#nextPosition;
    this.#nextPosition += 1;
    this.lastTick = event.tick;
    switch (event.kind) {
      case 'requested':
        this.#findOrAddRequest(event.request).requested.push({ position, event });
        return;
      case 'replied':
        this.#findOrAddRequest(event.request).replied.push({ position, event });
        return;
      case 'gave-up':
        this.#findOrAddRequest(event.request).gaveUp.push({ position, event });
        return;
      case 'noted':
        this.#addNote(position, this.#attributeToOriginal(event));
        return;
      case 'node-copied':
        this.#originals.set(event.node, event.of);
        return;
      case 'surveyed':
        this.surveys.push(event);
        return;
      case 'keys-requested':
      case 'keys-replied':
        this.listings.push({ position, event });
        return;
      case 'watch-opened':
      case 'watch-told':
      case 'watch-closed':
        this.watches.push({ position, event });
        return;
      case 'called':
        this.calls.set(event.call, { called: { position, event }, returned: undefined });
        return;
      case 'returned': {
        const call = this.calls.get(event.call);
        if (call !== undefined) call.returned = { position, event };
        return;
      }
      case 'disk-damaged':
        if (event.rotten > 0) this.corruptDisks.push({ position, event });
        return;
      case 'disk-changed':
      case 'act-skipped':
        return;
      case 'healed':
        this.healed ??= { position, event };
        break;
      case 'host-crashed':
        this.#originals.delete(event.node);
        break;
      default:
        break;
    }
    this.faultAndMemberEvents.push({ position, event });
  }

  #attributeToOriginal(event: EventOf<'noted'>): EventOf<'noted'> {
    const node = this.#originals.get(event.node);
    return node === undefined ? event : { ...event, node };
  }

  #addNote(position: number, event: EventOf<'noted'>): void {
    const { note } = event;
    switch (note.kind) {
      case 'operation-judged':
        this.#findOrAddRequest(note.request).judged.push({ position, event, note });
        return;
      case 'operation-decided':
        this.#findOrAddRequest(note.request).decided.push({ position, event, note });
        return;
      case 'record-expired':
        this.expiredRecords.push({ position, event, note });
        return;
      case 'tombstone-purged':
        this.purgedTombstones.push({ position, event, note });
        return;
      case 'epoch-adopted':
        this.adoptedEpochs.push({ position, event, note });
        return;
      case 'decided':
        this.decisions.push({ position, event, note });
        return;
      case 'claim-held':
        this.passedAssertions.add(note.claim);
        return;
      case 'claim-failed':
        this.failedAssertions.push({ position, event, note });
        return;
      case 'member-joined':
      case 'member-removed':
      case 'records-sent':
        this.faultAndMemberEvents.push({ position, event });
        return;
      default:
        return;
    }
  }

  #findOrAddRequest(id: RequestId): RequestEvents {
    const knownRequest = this.requests.get(id);
    if (knownRequest !== undefined) return knownRequest;
    const created: RequestEvents = { id, requested: [], judged: [], decided: [], replied: [], gaveUp: [] };
    this.requests.set(id, created);
    return created;
  }
}

/** The value that a read returned: null if the key was missing, undefined if the result is unknown. */
export function getReadValue(outcome: OperationResult): string | null | undefined {
  if (outcome.kind === 'ok') return outcome.value;
  return outcome.kind === 'failed' && outcome.reason === 'not-found' ? null : undefined;
}
