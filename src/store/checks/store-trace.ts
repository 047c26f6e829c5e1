/** The input to the store's checkers: the index of a trace, with the notes that only the store records. */

import type { RequestId } from '../../base/model/ids.ts';
import {
  type DataEvent,
  type EventOf,
  type IndexedEvent,
  type IndexedNote,
  type RequestEvents,
  TraceIndex,
} from '../../check/trace/trace-index.ts';
import type { RareEvent } from '../../sim/trace/event.ts';

/** A coordinator's decision on the result of a request. */
export type Decision = IndexedNote<'operation-decided'>;

/** A live node's member list and records at the end of the run. */
export type FinalState = EventOf<'surveyed'>;

/** All events of one client request. In a correct run, only `replicaResults` has more than one entry. */
export interface StoreRequest extends RequestEvents {
  readonly replicaResults: IndexedNote<'operation-judged'>[];
  readonly decided: Decision[];
}

export function isRetry({ requested }: StoreRequest): boolean {
  return requested[0]?.event.operation.token?.repeated === true;
}

export class StoreTrace extends TraceIndex {
  declare readonly requests: Map<RequestId, StoreRequest>;
  /**
   * Requests that repeat an acknowledged write under its idempotency key, and first attempts that arrive after their
   * retry, which is then the `original`. They are not in `requests`.
   */
  readonly repeats = new Map<RequestId, StoreRequest & { readonly original: StoreRequest }>();
  readonly #requestsByToken = new Map<string, StoreRequest>();
  readonly finalStates: FinalState[] = [];
  /** The batches of records that nodes sent each other to rebalance. */
  readonly transfers: IndexedNote<'records-sent'>[] = [];
  readonly expiredRecords: IndexedNote<'record-expired'>[] = [];
  readonly purgedTombstones: IndexedNote<'tombstone-purged'>[] = [];
  readonly memoryPeaks: IndexedNote<'memory-peaked'>[] = [];
  /** Each node's adoption of each epoch, a numbered configuration of the ring. */
  readonly adoptedEpochs: IndexedNote<'epoch-adopted'>[] = [];
  /** How often a node has recovered from a damaged or outdated disk. */
  relearnedCount = 0;
  /** Key listing requests and their replies. */
  readonly listings: IndexedEvent<EventOf<'keys-requested' | 'keys-replied'>>[] = [];

  override add(event: RareEvent): void {
    if (event.kind === 'requested' && event.operation.token !== undefined)
      this.#addToken(event.request, event.operation.token.id);
    super.add(event);
  }

  #addToken(id: RequestId, token: string): void {
    const original = this.#requestsByToken.get(token);
    if (original !== undefined && (isRetry(original) || original.replied[0]?.event.outcome.kind === 'ok'))
      this.repeats.set(id, { ...this.createRequest(id), original });
    else this.#requestsByToken.set(token, this.#getRequest(id));
  }

  protected override findOrAddRequest(id: RequestId): RequestEvents {
    return this.repeats.get(id) ?? super.findOrAddRequest(id);
  }

  protected override addDataEvent(position: number, event: DataEvent): void {
    if (event.kind === 'surveyed') this.finalStates.push(event);
    else if (event.kind === 'keys-requested' || event.kind === 'keys-replied')
      this.listings.push({ position, event });
  }

  protected override addNote(position: number, event: EventOf<'noted'>): void {
    const { note } = event;
    switch (note.kind) {
      case 'operation-judged':
        this.#getRequest(note.request).replicaResults.push({ position, event, note });
        return;
      case 'operation-decided':
        this.#getRequest(note.request).decided.push({ position, event, note });
        if (note.batchOf !== undefined)
          this.#shareResults(this.#getRequest(note.batchOf), this.#getRequest(note.request));
        return;
      case 'record-expired':
        this.expiredRecords.push({ position, event, note });
        return;
      case 'tombstone-purged':
        this.purgedTombstones.push({ position, event, note });
        return;
      case 'memory-peaked':
        this.memoryPeaks.push({ position, event, note });
        return;
      case 'epoch-adopted':
        this.adoptedEpochs.push({ position, event, note });
        return;
      case 'losses-relearned':
        this.relearnedCount += 1;
        return super.addNote(position, event);
      case 'records-sent':
        this.transfers.push({ position, event, note });
        return;
      default:
        super.addNote(position, event);
    }
  }

  /**
   * The replicas name one request of a batch. For another member, their results count from when it was requested,
   * and show only that they hold a record which includes it.
   */
  #shareResults(named: StoreRequest, member: StoreRequest): void {
    const start = member.requested[0]?.position ?? 0;
    for (const result of named.replicaResults)
      if (result.position > start)
        member.replicaResults.push({ ...result, note: { ...result.note, verb: 'read' } });
  }

  protected override createRequest(id: RequestId): StoreRequest {
    return { id, requested: [], replicaResults: [], decided: [], replied: [], gaveUp: [] };
  }

  #getRequest(id: RequestId): StoreRequest {
    return this.findOrAddRequest(id) as StoreRequest;
  }
}
