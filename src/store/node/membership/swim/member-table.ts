import type { NodeId } from '../../../../base/model/ids.ts';
import type { Tick } from '../../../../base/model/time.ts';
import { UNKNOWN_INCARNATION } from '../../core/incarnation.ts';
import type { MembershipListener, MembershipView } from '../../core/membership/detector.ts';
import { DEFAULT_SEAT, type Seat } from '../../core/membership/seat.ts';
import type { RingMembers } from '../../core/ring/ring-members.ts';
import type { MemberHistory } from './member-history.ts';
import {
  ACCUSER,
  INCARNATION,
  MEMBER,
  NO_ACCUSER,
  RECORD_WORDS,
  REFUTATION,
  SEAT,
  STATUS,
  STATUSES,
} from './record.ts';
import { SortedNodeIds } from './sorted-node-ids.ts';

const { alive, suspected, down } = STATUSES;

/** This node at startup, and the members that it knew before it restarted. */
interface InitialMembers {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly seat: Seat;
  readonly membersBeforeRestart: ReadonlyMap<NodeId, Seat>;
}

/** The latest known state of a member. `record.ts` explains the fields. */
interface MemberRecord {
  readonly incarnation: number;
  readonly refutation: number;
  /** The member's zone and weight. */
  readonly seat: number;
  readonly status: number;
  /** When the record was adopted, by this node's clock. Used to forget members that are down. */
  readonly receivedAt: number;
}

/** The state of almost every member of a large cluster: first boot, default seat, never suspected. */
const DEFAULT_RECORD: MemberRecord = {
  incarnation: 1,
  refutation: 0,
  seat: DEFAULT_SEAT,
  status: alive,
  receivedAt: 0,
};

/**
 * The member table of the SWIM failure detector: the highest record that this node has received for each
 * member, ordered by (incarnation, refutation, status). Methods that take `words` and `offset` work on the
 * packed format in `record.ts`. What SWIM calls "down" is "removed" in `MembershipView`.
 *
 * Members with the default record take up only their ID, so that 10,000 simulated nodes can each track 10,000
 * members. Members that are down are kept for a while, so that stale gossip cannot bring them back.
 */
export class MemberTable implements MembershipView {
  readonly self: NodeId;
  /** A log of changed members. Only on introducers (seed nodes), and only if `introductionTicks` is set. */
  readonly history: MemberHistory | undefined;
  readonly #listener: MembershipListener;
  readonly #ids = new SortedNodeIds();
  /** The records that differ from `DEFAULT_RECORD`. */
  readonly #nonDefaultRecords = new Map<number, MemberRecord>();
  #downCount = 0;
  #cachedOthers: Int32Array | undefined;
  #cachedExcluded: Int32Array | undefined;

  constructor(initial: InitialMembers, now: Tick, listener: MembershipListener, history?: MemberHistory) {
    this.self = initial.id;
    this.history = history;
    this.#listener = listener;
    const { id, incarnation, seat } = initial;
    const storeAlive = (member: NodeId, memberIncarnation: number, memberSeat: Seat): void => {
      const words = new Int32Array(RECORD_WORDS);
      words[INCARNATION] = memberIncarnation;
      words[SEAT] = memberSeat;
      this.#storeRecord(member, words, 0, alive, now);
    };
    for (const [member, memberSeat] of initial.membersBeforeRestart)
      storeAlive(member, UNKNOWN_INCARNATION, memberSeat);
    storeAlive(id, incarnation, seat);
  }

  get size(): number {
    return this.#ids.size - this.#downCount;
  }

  members(): Int32Array {
    const ids = this.#ids.toArray();
    return this.#downCount === 0 ? ids : ids.filter((id) => this.#getRecord(id).status !== down);
  }

  membersWithSeats(): RingMembers {
    const ids = this.members();
    return { ids, seats: ids.map((id) => this.#getRecord(id).seat) };
  }

  removed(): Int32Array {
    const ids: number[] = [];
    if (this.#downCount > 0)
      for (const [id, { status }] of this.#nonDefaultRecords) if (status === down) ids.push(id);
    return Int32Array.from(ids).sort();
  }

  others(): Int32Array {
    this.#cachedOthers ??= this.members().filter((id) => id !== this.self);
    return this.#cachedOthers;
  }

  /** Returns the member `places` (1 to size − 1) positions after this node in ID order, wrapping around. */
  memberAfter(places: number): NodeId {
    // This node's index in `members()`: its row, minus the down members before it.
    const rank = this.#ids.findRow(this.self) - this.#excludedMembers.indexOf(this.self);
    const wantedRank = (rank + places) % this.size;
    // `otherAt` skips this node, so the members after it have an index that is one lower.
    return this.otherAt(wantedRank < rank ? wantedRank : wantedRank - 1);
  }

  /** Returns `others()[index]` without building that list. */
  otherAt(index: number): NodeId {
    const excluded = this.#excludedMembers;
    // Binary search for the number of excluded members that come before the result.
    let low = 0;
    let high = excluded.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      // The left side is the number of included members before `excluded[middle]`.
      if (this.#ids.findRow(excluded[middle] as number) - middle <= index) low = middle + 1;
      else high = middle;
    }
    return this.#ids.at(index + low);
  }

  isMember(id: NodeId): boolean {
    return this.#ids.has(id) && this.#getRecord(id).status !== down;
  }

  isSuspected(id: NodeId): boolean {
    return this.#getRecord(id).status === suspected;
  }

  isDown(id: NodeId): boolean {
    return this.#getRecord(id).status === down;
  }

  /** Returns whether the node has the default record, so that only its ID is stored. */
  hasDefaultRecord(id: NodeId): boolean {
    return !this.#nonDefaultRecords.has(id);
  }

  getIncarnation(id: NodeId): number {
    return this.#ids.has(id) ? this.#getRecord(id).incarnation : UNKNOWN_INCARNATION;
  }

  /** SWIM gossips the incarnations of down members too, so there is nothing more recent to add. */
  getLatestIncarnation(id: NodeId): number {
    return this.getIncarnation(id);
  }

  getSeat(id: NodeId): Seat {
    return this.#getRecord(id).seat as Seat;
  }

  /**
   * Compares a packed record with the stored record of the same member.
   * @param status used in place of the packed record's own status
   * @returns a positive number if the packed record is higher or the member is unknown; 0 if they are equal
   */
  compare(words: Int32Array, offset: number, status: number): number {
    const id = words[offset + MEMBER] as number;
    if (!this.#ids.has(id)) return 1;
    const knownRecord = this.#getRecord(id);
    return (
      (words[offset + INCARNATION] as number) - knownRecord.incarnation ||
      (words[offset + REFUTATION] as number) - knownRecord.refutation ||
      status - knownRecord.status
    );
  }

  /** Stores a packed record, which must be higher than the stored one, and reports any change. */
  applyRecord(words: Int32Array, offset: number, status: number, now: Tick): void {
    const id = words[offset + MEMBER] as NodeId;
    const previousStatus = this.#ids.has(id) ? this.#getRecord(id).status : down;
    const hasSeatChanged = previousStatus !== down && this.#getRecord(id).seat !== words[offset + SEAT];
    this.#storeRecord(id, words, offset, status, now);
    this.#notifyListener(id, previousStatus, status, hasSeatChanged);
  }

  /** Raises this node's refutation number above `refutation`, which overrides the record that accused it. */
  refute(refutation: number): void {
    this.#nonDefaultRecords.set(this.self, { ...this.#getRecord(this.self), refutation: refutation + 1 });
    this.history?.add(this.self, /* memberCount */ this.size);
  }

  /**
   * Packs a member's record into `target` at `offset`. Returns false without writing if this node has not
   * received a record for the member since startup.
   */
  packRecord(id: number, accuser: number, target: Int32Array, offset: number): boolean {
    if (!this.#ids.has(id)) return false;
    const { incarnation, refutation, seat, status } = this.#getRecord(id);
    if (incarnation === UNKNOWN_INCARNATION) return false;
    target[offset + MEMBER] = id;
    target[offset + INCARNATION] = incarnation;
    target[offset + REFUTATION] = refutation;
    target[offset + SEAT] = seat;
    target[offset + STATUS] = status;
    target[offset + ACCUSER] = accuser;
    return true;
  }

  /**
   * Returns the packed records of all known members, including those that are down.
   * @param getAccuser returns the node to name as the accuser of a suspected member
   */
  packAllRecords(getAccuser: (id: NodeId) => number): Int32Array {
    const { size } = this.#ids;
    const words = new Int32Array(size * RECORD_WORDS);
    let offset = 0;
    for (let row = 0; row < size; row += 1) {
      const id = this.#ids.at(row);
      const accuser = this.isSuspected(id) ? getAccuser(id) : NO_ACCUSER;
      if (this.packRecord(id, accuser, words, offset)) offset += RECORD_WORDS;
    }
    return offset === words.length ? words : words.slice(0, offset);
  }

  /** Forgets the members that went down before `downBefore`. If one returns, it is treated as new. */
  forgetDownMembers(downBefore: number): void {
    if (this.#downCount === 0) return;
    const forgottenIds = this.removed().filter((id) => this.#getRecord(id).receivedAt < downBefore);
    for (const id of forgottenIds) {
      this.#ids.remove(id);
      this.#nonDefaultRecords.delete(id);
    }
    this.#downCount -= forgottenIds.length;
    this.#cachedExcluded = undefined;
  }

  #notifyListener(id: NodeId, previousStatus: number, status: number, hasSeatChanged: boolean): void {
    if (previousStatus !== down && status === down) return this.#listener('removed', id);
    // A changed zone or weight changes the ring, so report it as a join.
    if ((previousStatus === down && status !== down) || hasSeatChanged) this.#listener('joined', id);
    if (previousStatus !== suspected && status === suspected) this.#listener('suspected', id);
    if (previousStatus === suspected && status === alive) this.#listener('cleared', id);
  }

  /** This node and all members that are down, in ascending order. `otherAt` and `memberAfter` skip them. */
  get #excludedMembers(): Int32Array {
    this.#cachedExcluded ??= Int32Array.of(this.self, ...this.removed()).sort();
    return this.#cachedExcluded;
  }

  #getRecord(id: number): MemberRecord {
    // The size check skips a hash lookup in the common case.
    return this.#nonDefaultRecords.size === 0
      ? DEFAULT_RECORD
      : (this.#nonDefaultRecords.get(id) ?? DEFAULT_RECORD);
  }

  #storeRecord(id: number, words: Int32Array, offset: number, status: number, now: Tick): void {
    const isNew = this.#ids.add(id);
    this.history?.add(id, /* memberCount */ this.#ids.size);
    const wasDown = !isNew && this.#getRecord(id).status === down;
    const incarnation = words[offset + INCARNATION] as number;
    const refutation = words[offset + REFUTATION] as number;
    const seat = words[offset + SEAT] as number;
    const hasDefaultRecord =
      incarnation === DEFAULT_RECORD.incarnation &&
      refutation === 0 &&
      seat === DEFAULT_SEAT &&
      status === alive;
    if (!hasDefaultRecord)
      this.#nonDefaultRecords.set(id, { incarnation, refutation, seat, status, receivedAt: now });
    else if (!isNew) this.#nonDefaultRecords.delete(id);
    const isDown = status === down;
    if (isNew || wasDown !== isDown) this.#cachedOthers = undefined;
    if (wasDown === isDown) return;
    this.#downCount += isDown ? 1 : -1;
    this.#cachedExcluded = undefined;
  }
}
