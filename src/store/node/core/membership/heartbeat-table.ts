import { assert } from '../../../../base/lib/assert.ts';
import { lowerBound } from '../../../../base/lib/lower-bound.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import { earliest, isAfter, type Tick } from '../../../../base/model/time.ts';
import { UNKNOWN_INCARNATION } from '../incarnation.ts';
import type { RingMembers } from '../ring/ring-members.ts';
import type { CoreSettings } from '../settings.ts';
import type { Heartbeat, MembershipListener, MembershipView } from './detector.ts';
import { WordAllocator } from './gossip-round.ts';
import type { HeartbeatList, MemberRows } from './heartbeat-list.ts';
import { areSameRows, createMemberRows, mergeHeartbeats, NO_NEWS } from './heartbeat-list.ts';
import { DEFAULT_SEAT, type Seat } from './seat.ts';

/** The node that owns the table, as of startup. */
interface BootingNode {
  readonly id: NodeId;
  readonly incarnation: number;
  /** The node's zone and weight. */
  readonly seat: Seat;
  readonly now: Tick;
  /** The other members that this node knew before it restarted, with their zones and weights. */
  readonly membersBeforeRestart?: ReadonlyMap<NodeId, Seat>;
}

// The states of a member.
const ALIVE = 0;
const SUSPECTED = 1;
/** A removed member keeps its row and last heartbeat, so that stale gossip cannot bring it back. */
const REMOVED = 2;

/**
 * The member table of the `heartbeat` failure detector: parallel arrays with one row per known node
 * (including this one), sorted by node ID.
 *
 * - `merge` adopts every heartbeat in a gossiped list that is higher than the known one.
 * - `checkAndListMembers` suspects members that have been silent for `suspectAfterTicks`, and removes them
 *   after `removeAfterTicks`. A newer heartbeat makes a member alive again.
 *
 * A list of n members has the heartbeat of a row at `words[start + row]`, and the tick at which it was sent at
 * `words[start + n + row]`. A heartbeat of `NO_NEWS` is below all real ones, so it is never adopted.
 *
 * Invariant: within one incarnation (boot), a heartbeat only increases, so lists may arrive in any order.
 *
 * No shared clock is needed, because the receiver converts the ticks in a list to its own clock. Only the low
 * 32 bits of each tick are stored, so compared ticks must be less than 2^31 apart (24 days at 1 ms).
 */
export class HeartbeatTable implements MembershipView {
  readonly self: NodeId;
  readonly #settings: CoreSettings;
  readonly #listener: MembershipListener;
  #memberRows: MemberRows;
  /** Each member's highest known heartbeat: a counter that the member increments every round. */
  #beats: Int32Array<ArrayBuffer>;
  /** When that heartbeat arrived here. Suspicion counts from this time, unless `suspectBySending` is set. */
  #receivedAt: Int32Array<ArrayBuffer>;
  /** When that heartbeat was sent. Removal counts from this time. */
  #sentAt: Int32Array<ArrayBuffer>;
  #states: Int32Array<ArrayBuffer>;
  /** The first `#silentCount` entries are the rows that were not `ALIVE` at the last check, ascending. */
  #silentRows: Int32Array;
  #silentCount = 0;
  /** The latest incarnations that peers have reported for nodes without a recent heartbeat. */
  readonly #reportedIncarnations = new Map<NodeId, number>();
  #memberCount: number;
  /** The cached result of `others`. */
  #others: Int32Array | undefined;
  #selfRow: number;
  readonly #wordAllocator = new WordAllocator();

  constructor(self: BootingNode, settings: CoreSettings, listener: MembershipListener) {
    this.self = self.id;
    this.#settings = settings;
    this.#listener = listener;
    const ids = Int32Array.from([self.id, ...(self.membersBeforeRestart?.keys() ?? [])]).sort();
    const isOwnId = (id: number) => id === self.id;
    this.#memberRows = createMemberRows(
      ids,
      ids.map((id) => (isOwnId(id) ? self.incarnation : UNKNOWN_INCARNATION)),
      ids.map((id) =>
        isOwnId(id) ? self.seat : (self.membersBeforeRestart?.get(id as NodeId) ?? DEFAULT_SEAT),
      ),
    );
    this.#beats = Int32Array.from(ids, (id) => (isOwnId(id) ? 0 : NO_NEWS));
    this.#receivedAt = Int32Array.from(ids, () => self.now);
    this.#sentAt = Int32Array.from(ids, () => self.now);
    this.#states = Int32Array.from(ids, () => ALIVE);
    this.#silentRows = new Int32Array(ids.length);
    this.#memberCount = ids.length;
    this.#selfRow = lowerBound(ids, self.id);
  }

  get size(): number {
    return this.#memberCount;
  }

  members(): Int32Array {
    return this.#memberRows.ids.filter((_, row) => this.#states[row] !== REMOVED);
  }

  others(): Int32Array {
    this.#others ??= this.members().filter((id) => id !== this.self);
    return this.#others;
  }

  /** Returns `others()[index]`. */
  otherAt(index: number): NodeId {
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
    const row = this.#findRow(id);
    return this.#memberRows.ids[row] === id && this.#states[row] !== REMOVED;
  }

  getIncarnation(id: NodeId): number {
    const row = this.#findRow(id);
    return this.#memberRows.ids[row] === id
      ? (this.#memberRows.incarnations[row] as number)
      : UNKNOWN_INCARNATION;
  }

  getLatestIncarnation(id: NodeId): number {
    return Math.max(this.getIncarnation(id), this.#reportedIncarnations.get(id) ?? UNKNOWN_INCARNATION);
  }

  getHeartbeat(id: NodeId, now: Tick): Heartbeat | undefined {
    const row = this.#findRow(id);
    const heartbeat = this.#beats[row] as number;
    if (this.#memberRows.ids[row] !== id || heartbeat === NO_NEWS) return undefined;
    return { heartbeat, ageTicks: (now - (this.#sentAt[row] as number)) | 0 };
  }

  getSeat(id: NodeId): Seat {
    const row = this.#findRow(id);
    return this.#memberRows.ids[row] === id ? (this.#memberRows.seats[row] as Seat) : DEFAULT_SEAT;
  }

  isSuspected(id: NodeId): boolean {
    const row = this.#findRow(id);
    return this.#memberRows.ids[row] === id && this.#states[row] === SUSPECTED;
  }

  /** Adds the heartbeat from a join request. */
  recordHeartbeat(id: NodeId, incarnation: number, seat: Seat, beat: number, now: Tick): void {
    const memberRows = createMemberRows(Int32Array.of(id), Int32Array.of(incarnation), Int32Array.of(seat));
    this.merge({ memberRows, createdAt: now, words: Int32Array.of(beat, now), start: 0 }, now);
  }

  /**
   * Adopts every heartbeat in `list` that is newer than the known one. New members are reported to the
   * listener first, and then other changes, each in ID order.
   */
  merge(list: HeartbeatList, now: Tick): void {
    // Converts the sender's ticks to this node's clock, assuming that the message took one tick.
    const clockOffset = now - 1 - list.createdAt;
    if (list.memberRows !== this.#memberRows) {
      if (!areSameRows(list.memberRows, this.#memberRows)) {
        this.#mergeById(list, clockOffset, now);
        return;
      }
      // Adopt the sender's object, so that simulated nodes soon share one and pass the identity check above.
      this.#memberRows = list.memberRows;
    }
    // Rows whose state may change take the slow path. `mergeHeartbeats` only updates counters and times.
    for (let index = 0; index < this.#silentCount; index += 1) {
      const row = this.#silentRows[index] as number;
      if ((list.words[list.start + row] as number) > (this.#beats[row] as number))
        this.#mergeRow(row, list, row, clockOffset, now);
    }
    mergeHeartbeats(list.words, list.start, clockOffset, now, this.#beats, this.#receivedAt, this.#sentAt);
  }

  /** Increments this node's own heartbeat and returns it. */
  incrementHeartbeat(now: Tick): number {
    const selfRow = this.#selfRow;
    const beat = (this.#beats[selfRow] as number) + 1;
    this.#beats[selfRow] = beat;
    this.#receivedAt[selfRow] = now;
    this.#sentAt[selfRow] = now;
    return beat;
  }

  /** Called after this node was paused. Moves all timestamps forward, so that the pause is not silence. */
  extendDeadlines(pauseTicks: number, now: Tick): void {
    for (let row = 0; row < this.#receivedAt.length; row += 1) {
      this.#receivedAt[row] = earliest(now, (this.#receivedAt[row] as number) + pauseTicks);
      this.#sentAt[row] = earliest(now, (this.#sentAt[row] as number) + pauseTicks);
    }
  }

  /**
   * Suspects or removes the members that have been silent for too long, and returns the list to gossip.
   * Silent members appear in the list as `NO_NEWS`.
   */
  checkAndListMembers(now: Tick): HeartbeatList {
    const suspectBefore = now - this.#settings.suspectAfterTicks;
    const removeBefore = now - this.#settings.removeAfterTicks;
    const lastSignOfLife = this.#settings.suspectBySending ? this.#sentAt : this.#receivedAt;
    const rowCount = lastSignOfLife.length;
    this.#silentCount = 0;
    const start = this.#wordAllocator.reserve(2 * rowCount);
    const { words } = this.#wordAllocator;
    for (let row = 0; row < rowCount; row += 1) {
      words[start + row] = this.#beats[row] as number;
      words[start + rowCount + row] = this.#sentAt[row] as number;
      // `isAfter`, inlined for speed. Members with a recent heartbeat need no state change.
      if ((((lastSignOfLife[row] as number) - suspectBefore) | 0) > 0) continue;
      if (this.#states[row] !== REMOVED) this.#markSilent(row, removeBefore);
      words[start + row] = NO_NEWS;
      this.#silentRows[this.#silentCount] = row;
      this.#silentCount += 1;
    }
    return { memberRows: this.#memberRows, createdAt: now, words, start };
  }

  /** The slow path of `merge`, for a list with different rows: matches rows by ID, and adds new members. */
  #mergeById(list: HeartbeatList, clockOffset: number, now: Tick): void {
    const { ids, incarnations } = list.memberRows;
    this.#addMembersAndIncarnations(list, clockOffset, now);
    const ownRows = this.#memberRows;
    const beats = this.#beats;
    const receivedAt = this.#receivedAt;
    const sentAt = this.#sentAt;
    const { words, start } = list;
    // Both ID lists are sorted, so one pass over each matches them up.
    let row = 0;
    for (let listRow = 0; listRow < ids.length; listRow += 1) {
      const id = ids[listRow] as number;
      while (row < beats.length && (ownRows.ids[row] as number) < id) row += 1;
      const beat = words[start + listRow] as number;
      if (ownRows.ids[row] !== id || beat <= (beats[row] as number)) continue;
      // Heartbeats of different incarnations cannot be compared. Newer incarnations were adopted above.
      if (incarnations[listRow] !== ownRows.incarnations[row]) continue;
      if (this.#states[row] === ALIVE) {
        beats[row] = beat;
        receivedAt[row] = now;
        sentAt[row] = (words[start + ids.length + listRow] as number) + clockOffset;
      } else {
        this.#mergeRow(row, list, listRow, clockOffset, now);
      }
    }
  }

  /** Adds unknown members and newer incarnations, unless their heartbeats are old enough for removal. */
  #addMembersAndIncarnations(list: HeartbeatList, clockOffset: number, now: Tick): void {
    const { ids, incarnations } = list.memberRows;
    const ownRows = this.#memberRows;
    // By the sender's clock, like the ticks in the list.
    const removeBefore = now - this.#settings.removeAfterTicks - clockOffset;
    const { words, start } = list;
    const unknownRows: number[] = [];
    let row = 0;
    for (let listRow = 0; listRow < ids.length; listRow += 1) {
      const id = ids[listRow] as number;
      while (row < ownRows.ids.length && (ownRows.ids[row] as number) < id) row += 1;
      const isKnownMember = ownRows.ids[row] === id;
      if (isKnownMember && (incarnations[listRow] as number) <= (ownRows.incarnations[row] as number))
        continue;
      const hasNews = words[start + listRow] !== NO_NEWS;
      if (!hasNews || !isAfter(words[start + ids.length + listRow] as number, removeBefore)) {
        // Too old to make the node a member, but requests to it must still address its latest incarnation.
        const reported = this.#reportedIncarnations.get(id as NodeId) ?? UNKNOWN_INCARNATION;
        this.#reportedIncarnations.set(id as NodeId, Math.max(reported, incarnations[listRow] as number));
        continue;
      }
      if (!isKnownMember) unknownRows.push(listRow);
      else if (id !== this.self) this.#updateIncarnation(row, list.memberRows, listRow);
    }
    if (unknownRows.length > 0) this.#insertRows(list.memberRows, unknownRows, now);
  }

  /** Merges one row of `list`, and notifies the listener if that revives a suspected or removed member. */
  #mergeRow(row: number, list: HeartbeatList, listRow: number, clockOffset: number, now: Tick): void {
    const { words, start, memberRows } = list;
    const beat = words[start + listRow] as number;
    if (beat <= (this.#beats[row] as number)) return;
    const sentAt = (words[start + memberRows.ids.length + listRow] as number) + clockOffset;
    const state = this.#states[row];
    this.#beats[row] = beat;
    this.#sentAt[row] = sentAt;
    // Only a recent heartbeat revives a removed member. Otherwise delayed gossip would make it flap.
    if (state === REMOVED && isAfter(now - this.#settings.suspectAfterTicks, sentAt)) return;
    this.#receivedAt[row] = now;
    if (state === ALIVE) return;
    this.#states[row] = ALIVE;
    if (state === REMOVED) {
      this.#memberCount += 1;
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
      this.#memberCount -= 1;
      this.#others = undefined;
    }
    this.#listener(isRemoved ? 'removed' : 'suspected', this.#memberRows.ids[row] as NodeId);
  }

  /** Returns the row of `id`, or the row at which it would be inserted. */
  #findRow(id: number): number {
    const { ids } = this.#memberRows;
    // Simulated nodes are numbered from 1, so their rows need no search.
    return id <= ids.length && ids[id - 1] === id ? id - 1 : lowerBound(ids, id);
  }

  /**
   * Inserts rows for new members into every column.
   * @param unknownRows the indexes in `listMembers` of the members to add, in ascending order
   */
  #insertRows(listMembers: MemberRows, unknownRows: readonly number[], now: Tick): void {
    const { ids, incarnations, seats } = this.#memberRows;
    // For each new member, the existing row that it goes in front of.
    const insertionRows = unknownRows.map((unknownRow) =>
      this.#findRow(listMembers.ids[unknownRow] as number),
    );
    const insertCopies = (column: Int32Array, listColumn: Int32Array) =>
      insertValues(column, insertionRows, (index) => listColumn[unknownRows[index] as number] as number);
    this.#memberRows = createMemberRows(
      insertCopies(ids, listMembers.ids),
      insertCopies(incarnations, listMembers.incarnations),
      insertCopies(seats, listMembers.seats),
    );
    this.#beats = insertValues(this.#beats, insertionRows, () => NO_NEWS);
    this.#receivedAt = insertValues(this.#receivedAt, insertionRows, () => now);
    this.#sentAt = insertValues(this.#sentAt, insertionRows, () => now);
    this.#states = insertValues(this.#states, insertionRows, () => ALIVE);
    // Each silent row moves down by the number of rows that were inserted before it.
    const oldSilentRows = this.#silentRows.subarray(0, this.#silentCount);
    this.#silentRows = new Int32Array(this.#beats.length);
    this.#silentRows.set(
      oldSilentRows.map((row) => row + insertionRows.filter((insertionRow) => insertionRow <= row).length),
    );
    this.#memberCount += unknownRows.length;
    this.#others = undefined;
    this.#selfRow = this.#findRow(this.self);
    for (const unknownRow of unknownRows) this.#listener('joined', listMembers.ids[unknownRow] as NodeId);
  }

  /** Adopts a member's newer incarnation. A new zone or weight changes the ring, so it counts as a join. */
  #updateIncarnation(row: number, listMembers: MemberRows, listRow: number): void {
    const incarnations = this.#memberRows.incarnations.slice();
    const seats = this.#memberRows.seats.slice();
    const hasSeatChanged = seats[row] !== listMembers.seats[listRow];
    const incarnation = listMembers.incarnations[listRow] as number;
    assert(incarnation > (incarnations[row] as number), 'the incarnation of a member falls to', incarnation);
    incarnations[row] = incarnation;
    seats[row] = listMembers.seats[listRow] as number;
    this.#memberRows = createMemberRows(this.#memberRows.ids, incarnations, seats);
    // Heartbeats restart with each incarnation, so the next one must count as newer.
    this.#beats[row] = NO_NEWS;
    if (hasSeatChanged && this.#states[row] !== REMOVED)
      this.#listener('joined', this.#memberRows.ids[row] as NodeId);
  }
}

/** Returns a copy of `column` with `getValue(i)` inserted before row `insertionRows[i]`, which must ascend. */
function insertValues(
  column: Int32Array,
  insertionRows: readonly number[],
  getValue: (index: number) => number,
): Int32Array<ArrayBuffer> {
  const extendedColumn = new Int32Array(column.length + insertionRows.length);
  let copiedCount = 0;
  insertionRows.forEach((insertionRow, index) => {
    extendedColumn.set(column.subarray(copiedCount, insertionRow), copiedCount + index);
    extendedColumn[insertionRow + index] = getValue(index);
    copiedCount = insertionRow;
  });
  extendedColumn.set(column.subarray(copiedCount), copiedCount + insertionRows.length);
  return extendedColumn;
}
