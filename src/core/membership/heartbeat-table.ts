import { lowerBound } from '../../lib/lower-bound.ts';
import type { NodeId } from '../ids.ts';
import { UNKNOWN_INCARNATION } from '../replication/target-incarnations.ts';
import type { RingMembers } from '../ring/ring-members.ts';
import type { Settings } from '../settings.ts';
import type { Tick } from '../time.ts';
import { earliest, isAfter } from '../time.ts';
import type { MembershipListener, MembershipView } from './detector.ts';
import { ListBuffer } from './gossip-round.ts';
import type { HeartbeatList, MemberRows } from './heartbeat-list.ts';
import { areSameRows, createMemberRows, mergeHeartbeats, NO_NEWS } from './heartbeat-list.ts';
import type { Seat } from './seat.ts';
import { PLAIN_SEAT } from './seat.ts';

/** The node that owns the table, at its start. */
interface BootingNode {
  readonly id: NodeId;
  readonly incarnation: number;
  readonly seat: Seat;
  readonly now: Tick;
  /** Other members of the ring that an earlier incarnation knew, with their seats. */
  readonly remembered?: ReadonlyMap<NodeId, Seat>;
}

// States of a member.
const ALIVE = 0;
const SUSPECTED = 1;
/** Kept with its last heartbeat, so that old gossip cannot make it a member again. */
const REMOVED = 2;

/**
 * One node's view of which nodes are alive, as columns sorted by node number, including the node itself. A merge
 * reports new members first and then other changes, each in order of identity.
 *
 * Two times are kept for each member: `receivedAt`, when a newer heartbeat last arrived here, and `sentAt`, when the
 * newest known heartbeat was sent. `suspectAfterTicks` is counted from `receivedAt`, or from `sentAt` if
 * `suspectBySending` is set; `removeAfterTicks` is counted from `sentAt`. No common clock is needed: the ticks in a
 * list are on its sender's clock, and the receiver shifts them to its own.
 *
 * Columns keep the low 32 bits of a tick, and ticks are compared by their distance. A clock may show any tick, as long
 * as the compared ones are less than 2^31 apart (24 days, if a tick is a millisecond).
 */
export class HeartbeatTable implements MembershipView {
  readonly self: NodeId;
  readonly #settings: Settings;
  readonly #listener: MembershipListener;
  #memberRows: MemberRows;
  /** The newest heartbeat of each member: a counter that the member increases in each round. */
  #beats: Int32Array<ArrayBuffer>;
  #receivedAt: Int32Array<ArrayBuffer>;
  #sentAt: Int32Array<ArrayBuffer>;
  #states: Int32Array<ArrayBuffer>;
  /**
   * The rows that were not ALIVE at the last check, ascending: the first `#silentCount` entries. Newer heartbeats of
   * them may have arrived since.
   */
  #silentRows: Int32Array;
  #silentCount = 0;
  /** Incarnations that other nodes report of members without a recent heartbeat. */
  readonly #lastIncarnations = new Map<NodeId, number>();
  #size: number;
  /** Created when first needed after a change. */
  #others: Int32Array | undefined;
  #selfRow: number;
  readonly #listBuffer = new ListBuffer();

  constructor(self: BootingNode, settings: Settings, listener: MembershipListener) {
    this.self = self.id;
    this.#settings = settings;
    this.#listener = listener;
    const ids = Int32Array.from([self.id, ...(self.remembered?.keys() ?? [])]).sort();
    const isOwnId = (id: number) => id === self.id;
    this.#memberRows = createMemberRows(
      ids,
      ids.map((id) => (isOwnId(id) ? self.incarnation : UNKNOWN_INCARNATION)),
      ids.map((id) => (isOwnId(id) ? self.seat : (self.remembered?.get(id as NodeId) ?? PLAIN_SEAT))),
    );
    this.#beats = Int32Array.from(ids, (id) => (isOwnId(id) ? 0 : NO_NEWS));
    this.#receivedAt = Int32Array.from(ids, () => self.now);
    this.#sentAt = Int32Array.from(ids, () => self.now);
    this.#states = Int32Array.from(ids, () => ALIVE);
    this.#silentRows = new Int32Array(ids.length);
    this.#size = ids.length;
    this.#selfRow = lowerBound(ids, self.id);
  }

  get size(): number {
    return this.#size;
  }

  members(): Int32Array {
    return this.#memberRows.ids.filter((_, row) => this.#states[row] !== REMOVED);
  }

  others(): Int32Array {
    return this.#others ?? this.#findOthers();
  }

  /** The other member at this index, in order of identity; 0 ≤ index < size − 1. */
  other(index: number): NodeId {
    return this.others()[index] as NodeId;
  }

  membersWithSeats(): RingMembers {
    const { ids, seats } = this.#memberRows;
    const isMember = (_: number, row: number): boolean => this.#states[row] !== REMOVED;
    return { ids: ids.filter(isMember), seats: seats.filter(isMember) };
  }

  removed(): Int32Array {
    return this.#memberRows.ids.filter((_, row) => this.#states[row] === REMOVED);
  }

  isMember(id: NodeId): boolean {
    const row = this.#find(id);
    return this.#memberRows.ids[row] === id && this.#states[row] !== REMOVED;
  }

  getIncarnation(id: NodeId): number {
    const row = this.#find(id);
    return this.#memberRows.ids[row] === id
      ? (this.#memberRows.incarnations[row] as number)
      : UNKNOWN_INCARNATION;
  }

  getLatestIncarnation(id: NodeId): number {
    return Math.max(this.getIncarnation(id), this.#lastIncarnations.get(id) ?? UNKNOWN_INCARNATION);
  }

  getSeat(id: NodeId): Seat {
    const row = this.#find(id);
    return this.#memberRows.ids[row] === id ? (this.#memberRows.seats[row] as Seat) : PLAIN_SEAT;
  }

  isSuspected(id: NodeId): boolean {
    const row = this.#find(id);
    return this.#memberRows.ids[row] === id && this.#states[row] === SUSPECTED;
  }

  /** Adds the heartbeat of a node that asks for admission. */
  admit(id: NodeId, incarnation: number, seat: Seat, beat: number, now: Tick): void {
    const memberRows = createMemberRows(Int32Array.of(id), Int32Array.of(incarnation), Int32Array.of(seat));
    this.merge({ memberRows, createdAt: now, words: Int32Array.of(beat, now), start: 0 }, now);
  }

  /**
   * Takes over every heartbeat that is newer than the known one. The result does not depend on the order of lists,
   * and repeated lists only change the times.
   */
  merge(list: HeartbeatList, now: Tick): void {
    // Added to the ticks of the list, it converts them to this node's clock. The message took at least one tick.
    const shift = now - 1 - list.createdAt;
    if (list.memberRows !== this.#memberRows) {
      if (!areSameRows(list.memberRows, this.#memberRows)) {
        this.#mergeByIdentity(list, shift, now);
        return;
      }
      // Nodes of one process soon share the same object, and then need not compare the rows again.
      this.#memberRows = list.memberRows;
    }
    for (let index = 0; index < this.#silentCount; index += 1) {
      const row = this.#silentRows[index] as number;
      if ((list.words[list.start + row] as number) > (this.#beats[row] as number))
        this.#mergeRow(row, list, row, shift, now);
    }
    mergeHeartbeats(list.words, list.start, shift, now, this.#beats, this.#receivedAt, this.#sentAt);
  }

  /** Increases this node's own heartbeat, and returns it. */
  beat(now: Tick): number {
    const self = this.#selfRow;
    const beat = (this.#beats[self] as number) + 1;
    this.#beats[self] = beat;
    this.#receivedAt[self] = now;
    this.#sentAt[self] = now;
    return beat;
  }

  /** This node was paused for `pause` ticks, so the silence of the members in that time does not count. */
  extendDeadlines(pause: number, now: Tick): void {
    for (let row = 0; row < this.#receivedAt.length; row += 1) {
      this.#receivedAt[row] = earliest(now, (this.#receivedAt[row] as number) + pause);
      this.#sentAt[row] = earliest(now, (this.#sentAt[row] as number) + pause);
    }
  }

  /**
   * Marks members that were silent for too long, and returns the list to gossip, which has no heartbeats of
   * them.
   */
  checkMembers(now: Tick): HeartbeatList {
    const suspectBefore = now - this.#settings.suspectAfterTicks;
    const removeBefore = now - this.#settings.removeAfterTicks;
    const lastSignOfLife = this.#settings.suspectBySending ? this.#sentAt : this.#receivedAt;
    const rows = lastSignOfLife.length;
    this.#silentCount = 0;
    const start = this.#listBuffer.reserve(2 * rows);
    const { words } = this.#listBuffer;
    for (let row = 0; row < rows; row += 1) {
      words[start + row] = this.#beats[row] as number;
      words[start + rows + row] = this.#sentAt[row] as number;
      // `isAfter`, written out for speed. Members with recent news are neither suspected nor removed.
      if ((((lastSignOfLife[row] as number) - suspectBefore) | 0) > 0) continue;
      if (this.#states[row] !== REMOVED) this.#markSilent(row, removeBefore);
      words[start + row] = NO_NEWS;
      this.#silentRows[this.#silentCount] = row;
      this.#silentCount += 1;
    }
    return { memberRows: this.#memberRows, createdAt: now, words, start };
  }

  #findOthers(): Int32Array {
    this.#others = this.members().filter((id) => id !== this.self);
    return this.#others;
  }

  /** Merges a list with other rows, by identity, and adds members that are unknown here. */
  #mergeByIdentity(list: HeartbeatList, shift: number, now: Tick): void {
    const { ids, incarnations } = list.memberRows;
    this.#addUnknownMembers(list, shift, now);
    const ownRows = this.#memberRows;
    const beats = this.#beats;
    const receivedAt = this.#receivedAt;
    const sentAt = this.#sentAt;
    const { words, start } = list;
    let row = 0;
    for (let theirRow = 0; theirRow < ids.length; theirRow += 1) {
      const id = ids[theirRow] as number;
      while (row < beats.length && (ownRows.ids[row] as number) < id) row += 1;
      const beat = words[start + theirRow] as number;
      if (ownRows.ids[row] !== id || beat <= (beats[row] as number)) continue;
      if (incarnations[theirRow] !== ownRows.incarnations[row]) continue;
      if (this.#states[row] === ALIVE) {
        beats[row] = beat;
        receivedAt[row] = now;
        sentAt[row] = (words[start + ids.length + theirRow] as number) + shift;
      } else {
        this.#mergeRow(row, list, theirRow, shift, now);
      }
    }
  }

  /** Adds unknown members and newer incarnations, unless their heartbeats are old enough for removal. */
  #addUnknownMembers(list: HeartbeatList, shift: number, now: Tick): void {
    const { ids, incarnations } = list.memberRows;
    const ownRows = this.#memberRows;
    const removeBefore = now - this.#settings.removeAfterTicks - shift;
    const { words, start } = list;
    const unknownRows: number[] = [];
    let row = 0;
    for (let theirRow = 0; theirRow < ids.length; theirRow += 1) {
      const id = ids[theirRow] as number;
      while (row < ownRows.ids.length && (ownRows.ids[row] as number) < id) row += 1;
      if (
        ownRows.ids[row] === id &&
        (incarnations[theirRow] as number) <= (ownRows.incarnations[row] as number)
      )
        continue;
      const hasNews = words[start + theirRow] !== NO_NEWS;
      if (!hasNews || !isAfter(words[start + ids.length + theirRow] as number, removeBefore)) {
        const latestIncarnation = Math.max(
          this.#lastIncarnations.get(id as NodeId) ?? UNKNOWN_INCARNATION,
          incarnations[theirRow] as number,
        );
        this.#lastIncarnations.set(id as NodeId, latestIncarnation);
        continue;
      }
      if (ownRows.ids[row] !== id) unknownRows.push(theirRow);
      else if (id !== this.self) this.#updateIncarnation(row, list.memberRows, theirRow);
    }
    if (unknownRows.length > 0) this.#insert(list.memberRows, unknownRows, now);
  }

  /** Merges one row, and reports the change of state that follows from it. */
  #mergeRow(row: number, list: HeartbeatList, theirRow: number, shift: number, now: Tick): void {
    const { words, start, memberRows } = list;
    const beat = words[start + theirRow] as number;
    if (beat <= (this.#beats[row] as number)) return;
    const sentAt = (words[start + memberRows.ids.length + theirRow] as number) + shift;
    const state = this.#states[row];
    this.#beats[row] = beat;
    this.#sentAt[row] = sentAt;
    // A removed member needs a recent heartbeat: late gossip would make it a member again for a moment.
    if (state === REMOVED && isAfter(now - this.#settings.suspectAfterTicks, sentAt)) return;
    this.#receivedAt[row] = now;
    if (state === ALIVE) return;
    this.#states[row] = ALIVE;
    if (state === REMOVED) {
      this.#size += 1;
      this.#others = undefined;
    }
    this.#listener(state === REMOVED ? 'joined' : 'cleared', this.#memberRows.ids[row] as NodeId);
  }

  /** Marks a member without a recent heartbeat as suspected or removed. */
  #markSilent(row: number, removeBefore: number): void {
    const state = this.#states[row];
    const isRemoved = !isAfter(this.#sentAt[row] as number, removeBefore);
    if (!isRemoved && state === SUSPECTED) return;
    this.#states[row] = isRemoved ? REMOVED : SUSPECTED;
    if (isRemoved) {
      this.#size -= 1;
      this.#others = undefined;
    }
    this.#listener(isRemoved ? 'removed' : 'suspected', this.#memberRows.ids[row] as NodeId);
  }

  /** The first row whose identity is not below `id`. */
  #find(id: number): number {
    return lowerBound(this.#memberRows.ids, id);
  }

  /**
   * Adds rows for new members. @param unknownRows the rows of `theirRows` whose members are unknown here,
   * ascending
   */
  #insert(theirRows: MemberRows, unknownRows: readonly number[], now: Tick): void {
    const { ids, incarnations, seats } = this.#memberRows;
    // The row before which each new member is inserted.
    const insertionRows = unknownRows.map((unknownRow) => this.#find(theirRows.ids[unknownRow] as number));
    const insertValues = (
      column: Int32Array,
      getValue: (index: number) => number,
    ): Int32Array<ArrayBuffer> => {
      const extendedColumn = new Int32Array(column.length + insertionRows.length);
      let copiedRows = 0;
      insertionRows.forEach((insertionRow, index) => {
        extendedColumn.set(column.subarray(copiedRows, insertionRow), copiedRows + index);
        extendedColumn[insertionRow + index] = getValue(index);
        copiedRows = insertionRow;
      });
      extendedColumn.set(column.subarray(copiedRows), copiedRows + insertionRows.length);
      return extendedColumn;
    };
    const copyFrom = (column: Int32Array) => (index: number) =>
      column[unknownRows[index] as number] as number;
    this.#memberRows = createMemberRows(
      insertValues(ids, copyFrom(theirRows.ids)),
      insertValues(incarnations, copyFrom(theirRows.incarnations)),
      insertValues(seats, copyFrom(theirRows.seats)),
    );
    this.#beats = insertValues(this.#beats, () => NO_NEWS);
    this.#receivedAt = insertValues(this.#receivedAt, () => now);
    this.#sentAt = insertValues(this.#sentAt, () => now);
    this.#states = insertValues(this.#states, () => ALIVE);
    const silent = this.#silentRows.subarray(0, this.#silentCount);
    this.#silentRows = new Int32Array(this.#beats.length);
    this.#silentRows.set(
      silent.map((row) => row + insertionRows.filter((insertionRow) => insertionRow <= row).length),
    );
    this.#size += unknownRows.length;
    this.#others = undefined;
    this.#selfRow = this.#find(this.self);
    for (const unknownRow of unknownRows) this.#listener('joined', theirRows.ids[unknownRow] as NodeId);
  }

  /** Takes over a newer incarnation. At another seat it owns other keys, so it is reported as joined. */
  #updateIncarnation(row: number, theirRows: MemberRows, theirRow: number): void {
    const incarnations = this.#memberRows.incarnations.slice();
    const seats = this.#memberRows.seats.slice();
    const hasMoved = seats[row] !== theirRows.seats[theirRow];
    incarnations[row] = theirRows.incarnations[theirRow] as number;
    seats[row] = theirRows.seats[theirRow] as number;
    this.#memberRows = createMemberRows(this.#memberRows.ids, incarnations, seats);
    this.#beats[row] = NO_NEWS;
    if (hasMoved && this.#states[row] !== REMOVED)
      this.#listener('joined', this.#memberRows.ids[row] as NodeId);
  }
}
