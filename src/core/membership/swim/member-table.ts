import type { NodeId } from '../../ids.ts';
import { UNKNOWN_INCARNATION } from '../../replication/target-incarnations.ts';
import type { RingMembers } from '../../ring/ring-members.ts';
import type { Tick } from '../../time.ts';
import type { MembershipListener, MembershipView } from '../detector.ts';
import type { Seat } from '../seat.ts';
import { PLAIN_SEAT } from '../seat.ts';
import { Identities } from './identities.ts';
import type { MemberHistory } from './member-history.ts';
import { ACCUSER, INCARNATION, RECORD_WORDS, REFUTATION, SEAT, STANDING, STANDINGS } from './record.ts';

const { alive, suspected, down } = STANDINGS;

/** The node itself when it boots, and the members that it remembers. */
interface InitialMembers {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly seat: Seat;
  readonly remembered: ReadonlyMap<NodeId, Seat>;
}

/** The highest record of a member. */
interface MemberRecord {
  readonly incarnation: number;
  readonly refutation: number;
  readonly seat: number;
  readonly standing: number;
  /** When the record was taken over, by this node's clock. Needed for members that are down. */
  readonly receivedAt: number;
}

/** The record of nearly all members of a large group. */
const DEFAULT_RECORD: MemberRecord = {
  incarnation: 1,
  refutation: 0,
  seat: PLAIN_SEAT,
  standing: alive,
  receivedAt: 0,
};

/**
 * The highest record of each member that one node has received. Of members in their first incarnation, at a
 * plain seat and never suspected, only the identity is stored, so that ten thousand nodes can each know ten
 * thousand. Members that are down are kept for some time, so that late rumours cannot make them members again.
 */
export class MemberTable implements MembershipView {
  readonly self: NodeId;
  /** Only at introducers that other nodes ask for news. */
  readonly history: MemberHistory | undefined;
  readonly #listener: MembershipListener;
  readonly #identities = new Identities();
  /** Records that differ from DEFAULT_RECORD. */
  readonly #otherRecords = new Map<number, MemberRecord>();
  /** How many members are down. */
  #downCount = 0;
  /** Created when first needed after a change. */
  #others: Int32Array | undefined;
  /** Cached until a member goes down or comes back. */
  #cachedExcluded: Int32Array | undefined;

  constructor(initial: InitialMembers, now: Tick, listener: MembershipListener, history?: MemberHistory) {
    this.self = initial.id;
    this.history = history;
    this.#listener = listener;
    const { id, incarnation, seat } = initial;
    for (const [member, memberSeat] of initial.remembered)
      this.#put(member, Int32Array.of(member, UNKNOWN_INCARNATION, 0, memberSeat), 0, alive, now);
    this.#put(id, Int32Array.of(id, incarnation, 0, seat), 0, alive, now);
  }

  get size(): number {
    return this.#identities.size - this.#downCount;
  }

  members(): Int32Array {
    const ids = this.#identities.all();
    return this.#downCount === 0 ? ids : ids.filter((id) => this.#getRecord(id).standing !== down);
  }

  membersWithSeats(): RingMembers {
    const ids = this.members();
    return { ids, seats: ids.map((id) => this.#getRecord(id).seat) };
  }

  removed(): Int32Array {
    const ids: number[] = [];
    if (this.#downCount > 0)
      for (const [id, { standing }] of this.#otherRecords) if (standing === down) ids.push(id);
    return Int32Array.from(ids).sort();
  }

  others(): Int32Array {
    this.#others ??= this.members().filter((id) => id !== this.self);
    return this.#others;
  }

  /** The member this many places after this node, by identity with wrap-around; 0 < places < size. */
  after(places: number): NodeId {
    const rank = this.#identities.findRow(this.self) - this.#excludedMembers.indexOf(this.self);
    const wantedRank = (rank + places) % this.size;
    return this.other(wantedRank < rank ? wantedRank : wantedRank - 1);
  }

  /** The other member at this index, in order of identity; 0 ≤ index < size − 1. Found without a list of them. */
  other(index: number): NodeId {
    const excluded = this.#excludedMembers;
    let low = 0;
    let high = excluded.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#identities.findRow(excluded[middle] as number) - middle <= index) low = middle + 1;
      else high = middle;
    }
    return this.#identities.at(index + low);
  }

  isMember(id: NodeId): boolean {
    return this.#identities.has(id) && this.#getRecord(id).standing !== down;
  }

  isSuspected(id: NodeId): boolean {
    return this.#getRecord(id).standing === suspected;
  }

  isDown(id: NodeId): boolean {
    return this.#getRecord(id).standing === down;
  }

  /** Whether only the identity of the node is stored: it is in its first incarnation and was never suspected. */
  hasDefaultRecord(id: NodeId): boolean {
    return !this.#otherRecords.has(id);
  }

  getIncarnation(id: NodeId): number {
    return this.#identities.has(id) ? this.#getRecord(id).incarnation : UNKNOWN_INCARNATION;
  }

  getLatestIncarnation(id: NodeId): number {
    return this.getIncarnation(id);
  }

  getSeat(id: NodeId): Seat {
    return this.#getRecord(id).seat as Seat;
  }

  /**
   * Compares a record with the known one of the same member.
   * @param standing replaces the one in the record
   * @returns a positive number if the record is higher
   */
  compare(words: Int32Array, offset: number, standing: number): number {
    const id = words[offset] as number;
    if (!this.#identities.has(id)) return 1;
    const knownRecord = this.#getRecord(id);
    return (
      (words[offset + INCARNATION] as number) - knownRecord.incarnation ||
      (words[offset + REFUTATION] as number) - knownRecord.refutation ||
      standing - knownRecord.standing
    );
  }

  /** Takes over a record that is higher than the known one, and reports what has changed. */
  take(words: Int32Array, offset: number, standing: number, now: Tick): void {
    const id = words[offset] as NodeId;
    const previousStanding = this.#identities.has(id) ? this.#getRecord(id).standing : down;
    const hasMoved = previousStanding !== down && this.#getRecord(id).seat !== words[offset + SEAT];
    this.#put(id, words, offset, standing, now);
    this.#notifyListener(id, previousStanding, standing, hasMoved);
  }

  /**
   * Increases the refutation number of this node, so that its record overrides those that call it suspected or down.
   */
  refute(refutation: number): void {
    this.#otherRecords.set(this.self, { ...this.#getRecord(this.self), refutation: refutation + 1 });
    this.history?.add(this.self, this.size);
  }

  /**
   * Writes the record of a member.
   * @returns false if this node has received none since it started
   */
  write(id: number, accuser: number, into: Int32Array, offset: number): boolean {
    if (!this.#identities.has(id)) return false;
    const { incarnation, refutation, seat, standing } = this.#getRecord(id);
    if (incarnation === UNKNOWN_INCARNATION) return false;
    into[offset] = id;
    into[offset + INCARNATION] = incarnation;
    into[offset + REFUTATION] = refutation;
    into[offset + SEAT] = seat;
    into[offset + STANDING] = standing;
    into[offset + ACCUSER] = accuser;
    return true;
  }

  /**
   * Records of all known members, including those that are down.
   * @param accuserOf the accuser to name for a suspected member, or 0
   */
  records(accuserOf: (id: NodeId) => number): Int32Array {
    const { size } = this.#identities;
    const words = new Int32Array(size * RECORD_WORDS);
    let offset = 0;
    for (let row = 0; row < size; row += 1) {
      const id = this.#identities.at(row);
      const accuser = this.isSuspected(id) ? accuserOf(id) : 0;
      if (this.write(id, accuser, words, offset)) offset += RECORD_WORDS;
    }
    return offset === words.length ? words : words.slice(0, offset);
  }

  /** Forgets members that went down before this tick. If one comes back, it is a new member. */
  forget(downBefore: number): void {
    if (this.#downCount === 0) return;
    const forgotten = this.removed().filter((id) => this.#getRecord(id).receivedAt < downBefore);
    for (const id of forgotten) {
      this.#identities.remove(id);
      this.#otherRecords.delete(id);
    }
    this.#downCount -= forgotten.length;
    this.#cachedExcluded = undefined;
  }

  #notifyListener(id: NodeId, previousStanding: number, standing: number, hasMoved: boolean): void {
    if (previousStanding !== down && standing === down) return this.#listener('removed', id);
    // At another seat a new incarnation owns other keys, so it is reported as joined.
    if ((previousStanding === down && standing !== down) || hasMoved) this.#listener('joined', id);
    if (previousStanding !== suspected && standing === suspected) this.#listener('suspected', id);
    if (previousStanding === suspected && standing === alive) this.#listener('cleared', id);
  }

  /** The node itself and all members that are down, ascending. `other` and `after` skip them. */
  get #excludedMembers(): Int32Array {
    this.#cachedExcluded ??= Int32Array.of(this.self, ...this.removed()).sort();
    return this.#cachedExcluded;
  }

  #getRecord(id: number): MemberRecord {
    return this.#otherRecords.size === 0 ? DEFAULT_RECORD : (this.#otherRecords.get(id) ?? DEFAULT_RECORD);
  }

  #put(id: number, words: Int32Array, offset: number, standing: number, now: Tick): void {
    const isNew = this.#identities.add(id);
    this.history?.add(id, this.#identities.size);
    const wasDown = !isNew && this.#getRecord(id).standing === down;
    const incarnation = words[offset + INCARNATION] as number;
    const refutation = words[offset + REFUTATION] as number;
    const seat = words[offset + SEAT] as number;
    const hasDefaultRecord =
      incarnation === DEFAULT_RECORD.incarnation &&
      refutation === 0 &&
      seat === PLAIN_SEAT &&
      standing === alive;
    if (!hasDefaultRecord)
      this.#otherRecords.set(id, { incarnation, refutation, seat, standing, receivedAt: now });
    else if (!isNew) this.#otherRecords.delete(id);
    const isDown = standing === down;
    if (isNew || wasDown !== isDown) this.#others = undefined;
    if (wasDown === isDown) return;
    this.#downCount += isDown ? 1 : -1;
    this.#cachedExcluded = undefined;
  }
}
