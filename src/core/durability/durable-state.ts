import { unreachable } from '../../lib/assert.ts';
import type { ProcessIdentity } from '../identity/identity-message.ts';
import { fromProcessEntry, toProcessEntry } from '../identity/process-entry.ts';
import type { Key, NodeId } from '../ids.ts';
import type { LogEntry } from '../log-entry.ts';
import type { Seat } from '../membership/seat.ts';
import type { Epoch } from '../ownership/epoch.ts';
import type { EpochVote } from '../ownership/epoch-proposal.ts';
import type { RingChangeRequest } from '../ownership/ring-change-request.ts';
import { requestKey } from '../ownership/ring-change-request.ts';
import type { StoredRecord } from '../record.ts';
import { HintStore } from '../repair/hint-store.ts';
import type { Version } from '../version.ts';

/** Called after a durable record was added, replaced or removed. */
export type RecordListener = (
  key: Key,
  previousRecord: StoredRecord | undefined,
  newRecord: StoredRecord | undefined,
) => void;

/**
 * The state that the durable entries of a node's log lead to, applied in order. Invariant: applying
 * `toEntries()` of a state to an empty one gives the same state, so a snapshot is just a shorter log.
 */
export class DurableState {
  readonly records = new Map<Key, StoredRecord>();
  /** The highest ballot promised for each key. Promises are never deleted. */
  readonly promises = new Map<Key, Version>();
  /** The other members of the ring, with their zones and weights. */
  readonly members = new Map<NodeId, Seat>();
  hints = new HintStore();
  /** The keys of entries that the disk can no longer read; `undefined` stands for entries whose key is unknown. */
  readonly lostKeys = new Set<Key | undefined>();
  /** One entry for each unreadable one: several may concern the same key, or an unknown one. */
  readonly #lostEntries: LogEntry[] = [];

  /** The agreed ring; undefined if each node goes by its own failure detector. */
  epoch: Epoch | undefined;
  vote: EpochVote | undefined;
  /** Votes on epochs up to this number may have been lost. */
  abstainUpTo = 0;
  /** Open ring change requests of operators, by `requestKey`. */
  readonly changeRequests = new Map<string, RingChangeRequest>();
  /** Every node that was ever a member for this one. Only without an agreed ring. */
  readonly metNodes = new Set<NodeId>();
  /** For each slice of the key space, the highest version of a tombstone that was purged there. */
  readonly #purgeFloors = new Map<number, Version>();
  /**
   * For each node that has lost entries: the newest incarnation to which this node has reported what it should hold.
   */
  readonly relearnedIncarnations = new Map<NodeId, number>();
  /** The newest process that each node is known to run as, this node included. */
  readonly processes = new Map<NodeId, ProcessIdentity>();
  /** The highest counter of all versions and ballots in the log, including those that were deleted since. */
  counter = 0;
  /** Called after each change of a record. */
  readonly listeners: RecordListener[] = [];

  /** How many entries are lost and not relearned. */
  get lostEntryCount(): number {
    return this.#lostEntries.length;
  }

  /** How many entries `toEntries()` returns. */
  get size(): number {
    const { records, promises, members, hints, metNodes, relearnedIncarnations } = this;
    const recordEntries = records.size + promises.size + hints.size;
    const epochEntries =
      Number(this.epoch !== undefined) + Number(this.vote !== undefined) + Number(this.abstainUpTo > 0);
    const otherEntries =
      members.size +
      metNodes.size +
      relearnedIncarnations.size +
      this.processes.size +
      this.changeRequests.size +
      Number(this.counter > 0);
    return recordEntries + epochEntries + otherEntries + this.lostEntryCount + this.#purgeFloors.size;
  }

  /** Whether the disk has lost an entry whose key is unknown. That entry could have been anything, even a vote. */
  get hasUnidentifiedLoss(): boolean {
    return this.lostKeys.has(undefined);
  }

  apply(entry: LogEntry): void {
    switch (entry.kind) {
      case 'put':
        this.#observeCounter(entry.record.version.counter);
        return this.#setRecord(entry.record.key, entry.record);
      case 'drop':
        return this.#setRecord(entry.key, undefined);
      case 'promise':
        this.#observeCounter(entry.ballot.counter);
        this.promises.set(entry.key, entry.ballot);
        return;
      case 'member':
        if (entry.present) this.members.set(entry.member, entry.seat);
        else this.members.delete(entry.member);
        return;
      case 'epoch':
        return this.#adoptEpoch(entry);
      case 'vote':
        this.vote = entry.vote;
        return;
      case 'abstain':
        this.abstainUpTo = entry.upTo;
        return;
      case 'ring-change-request':
        if (entry.isOver) this.changeRequests.delete(requestKey(entry.request));
        else this.changeRequests.set(requestKey(entry.request), entry.request);
        return;
      case 'hint':
        return this.hints.put(entry);
      case 'hint-over': {
        const process = fromProcessEntry(entry);
        if (process !== undefined) this.processes.set(entry.owner, process);
        else this.hints.remove(entry.owner, entry.key, entry.version);
        return;
      }
      case 'lost':
        this.lostKeys.add(entry.key);
        this.#lostEntries.push(entry);
        return;
      case 'peer-relearned':
        this.relearnedIncarnations.set(entry.node, entry.incarnation);
        return;
      case 'counter':
        return this.#observeCounter(entry.counter);
      case 'met':
        this.metNodes.add(entry.node);
        this.#purgeFloors.clear();
        return;
      case 'purge':
        this.#observeCounter(entry.floor.counter);
        this.#purgeFloors.set(entry.slice, entry.floor);
        for (const key of entry.keys) this.#setRecord(key, undefined);
        return;
      case 'relearned':
        // More entries were found lost since the relearning began: they are not relearned yet.
        if (entry.losses !== this.lostEntryCount) return;
        this.#clearLosses();
        return;
      default:
        unreachable(entry);
    }
  }

  /**
   * Adopts an epoch. Keys have other owners now, which do not know what this node has purged, so all purge floors are
   * void. A node that was not an owner all the time (`anew`) also discards its records.
   */
  #adoptEpoch({ epoch, anew }: Extract<LogEntry, { kind: 'epoch' }>): void {
    this.epoch = epoch;
    this.#purgeFloors.clear();
    if (!anew) return;
    this.#clearLosses();
    this.promises.clear();
    this.hints = new HintStore();
    for (const key of [...this.records.keys()]) this.#setRecord(key, undefined);
  }

  /**
   * Called when the node has relearned its records and promises. Votes cannot be relearned, so it abstains from every
   * epoch that it may have voted on: up to the one after the newest epoch that it can have known.
   */
  #clearLosses(): void {
    if (this.hasUnidentifiedLoss) this.abstainUpTo = (this.epoch?.number ?? 0) + 2;
    this.lostKeys.clear();
    this.#lostEntries.length = 0;
    this.#purgeFloors.clear();
  }

  /**
   * The version up to which this slice was purged: a key that is not held has no record at or below it.
   * Undefined while entries are lost, because the node may have to store such records again.
   */
  getPurgeFloor(slice: number): Version | undefined {
    return this.lostKeys.size > 0 ? undefined : this.#purgeFloors.get(slice);
  }

  get hasPurgeFloors(): boolean {
    return this.#purgeFloors.size > 0;
  }

  #observeCounter(counter: number): void {
    if (counter > this.counter) this.counter = counter;
  }

  #setRecord(key: Key, newRecord: StoredRecord | undefined): void {
    const previousRecord = this.records.get(key);
    if (newRecord === undefined) this.records.delete(key);
    else this.records.set(key, newRecord);
    for (const listener of this.listeners) listener(key, previousRecord, newRecord);
  }

  toEntries(): readonly LogEntry[] {
    const { epoch, vote, abstainUpTo } = this;
    const entries: LogEntry[] = [
      ...this.#lostEntries,
      ...(epoch === undefined ? [] : [{ kind: 'epoch', epoch, anew: false } as const]),
      ...(vote === undefined ? [] : [{ kind: 'vote', vote } as const]),
      ...(abstainUpTo === 0 ? [] : [{ kind: 'abstain', upTo: abstainUpTo } as const]),
      ...Array.from(
        this.changeRequests.values(),
        (request): LogEntry => ({ kind: 'ring-change-request', request, isOver: false }),
      ),
      ...Array.from(this.metNodes, (node): LogEntry => ({ kind: 'met', node })),
      ...Array.from(
        this.relearnedIncarnations,
        ([node, incarnation]): LogEntry => ({ kind: 'peer-relearned', node, incarnation }),
      ),
      ...Array.from(this.processes, ([node, process]) => toProcessEntry(node, process)),
      ...Array.from(
        this.#purgeFloors,
        ([slice, floor]): LogEntry => ({ kind: 'purge', slice, floor, keys: [] }),
      ),
      ...Array.from(
        this.members,
        ([member, seat]): LogEntry => ({ kind: 'member', member, present: true, seat }),
      ),
      ...Array.from(
        this.hints,
        ({ owner, record, until }): LogEntry => ({ kind: 'hint', owner, record, until }),
      ),
      ...Array.from(this.promises, ([key, ballot]): LogEntry => ({ kind: 'promise', key, ballot })),
    ];
    // Records are nearly all of the entries.
    for (const record of this.records.values()) entries.push({ kind: 'put', record });
    if (this.counter > 0) entries.push({ kind: 'counter', counter: this.counter });
    return entries;
  }
}
