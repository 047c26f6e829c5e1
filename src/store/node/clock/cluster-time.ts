import { majorityOf } from '../../../base/lib/numbers.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { DateReply } from './clock-message.ts';
import type { WallClock } from './wall-clock.ts';

/** As a share of the tolerated skew: the slowest round trip from which a date is taken. */
const MAX_ROUND_TRIP = 1 / 5;
/** As a share of the tolerated skew: a smaller difference is neither stored nor corrected. */
const MIN_OFFSET_CHANGE = 1 / 20;
const MAX_UNSTORED_TICKS = 500;
/** As a share of the tolerated skew: an owner that has not replied for this long, or three comparisons, is silent. */
const MAX_SILENCE = 3 / 10;

/** What a node stores for its next start. */
export interface StoredTime {
  /** The cluster's time minus the system clock. */
  readonly offset: number;
  /** The cluster's time when this was stored. */
  readonly date: number;
}

export interface TimeAtStart {
  /** The system clock minus `now`. */
  readonly systemOffset: number;
  readonly stored: StoredTime | undefined;
}

/** A peer's date, as the least and the most `WallClock.offset` that can give it. They differ by the round trip. */
interface PeerDate extends Pick<DateReply, 'kind' | 'askedAt'> {
  readonly offset: number;
  readonly maxOffset: number;
  readonly receivedAt: Tick;
}

/** Decides where a node's date comes from, by the rules in the README. `ClockComparison` calls it. */
export class ClusterTime {
  /** Whether the date is the cluster's time. It is not after a start, or after a leap of `now`. */
  isKnown = false;
  /** What the driver should store. A new object replaces it after each change. */
  toStore: StoredTime | undefined;
  /** How long the machine may have been suspended since the date was last confirmed, less what it has made up for. */
  missedTicks = 0;
  /** Dates that differ by less count as equal. */
  readonly tolerance: number;
  readonly #clock: WallClock;
  readonly #maxSkew: number;
  readonly #stored: StoredTime;
  #systemOffset = 0;
  /** The latest reply of each owner. */
  readonly #replies = new Map<NodeId, PeerDate>();
  /** Unlike `#replies`, these are kept when the date moves. */
  readonly #repliesSinceGain = new Map<NodeId, PeerDate>();
  /** The owners that replied shortly before the gain, and by how much each may have been ahead then. */
  readonly #witnessLeads = new Map<NodeId, number>();

  constructor({ systemOffset, stored }: TimeAtStart, clock: WallClock, maxSkew: number, now: Tick) {
    this.#clock = clock;
    this.#maxSkew = maxSkew;
    this.tolerance = Math.min(MAX_UNSTORED_TICKS, MIN_OFFSET_CHANGE * maxSkew);
    this.#stored = stored ?? { offset: 0, date: 0 };
    this.setSystemOffset(systemOffset, now);
  }

  /** Returns whether the date must be compared anew: a guess has moved, or the machine may have been suspended. */
  setSystemOffset(systemOffset: number, now: Tick): boolean {
    const gain = systemOffset - this.#systemOffset;
    this.#systemOffset = systemOffset;
    if (this.isKnown) this.confirm(now);
    if (this.toStore !== undefined) return this.#recordGain(gain, now);
    const { offset, date } = this.#stored;
    // A machine that once booted with its clock ahead may have done so again, and the error must not count twice.
    const mayBeAhead = offset > 0 && now + systemOffset >= date;
    this.#clock.offset = Math.max(systemOffset + (mayBeAhead ? 0 : offset), date - now);
    return true;
  }

  /** Whether the owner's reply could still correct the date, after a start or a gain. */
  needsReplyFrom(owner: NodeId): boolean {
    return !this.isKnown || this.#witnessLeads.has(owner);
  }

  #recordGain(gain: number, now: Tick): boolean {
    if (gain <= this.tolerance) return false;
    if (this.missedTicks === 0) this.#witnessLeads.clear();
    for (const [owner, { maxOffset, receivedAt }] of this.#repliesSinceGain)
      if (now - receivedAt <= MAX_SILENCE * this.#maxSkew)
        this.#witnessLeads.set(owner, Math.max(0, maxOffset - this.#clock.offset));
    this.missedTicks += gain;
    this.#repliesSinceGain.clear();
    this.#replies.clear();
    return true;
  }

  /** Makes the present date the cluster's time. */
  confirm(now: Tick): void {
    this.isKnown = true;
    const offset = this.#clock.offset - this.#systemOffset;
    const { offset: previous } = this.toStore ?? this.#stored;
    const rounded =
      [previous, 0].find((candidate) => Math.abs(candidate - offset) < this.tolerance) ?? offset;
    if (rounded !== this.toStore?.offset)
      this.toStore = { offset: rounded, date: this.#clock.readUnconfirmed(now) };
  }

  /** Returns whether the date has moved. */
  onReply(from: NodeId, { kind, askedAt, date }: DateReply, owners: readonly NodeId[], now: Tick): boolean {
    const ownDate = this.#clock.readUnconfirmed(now);
    if (!owners.includes(from) || ownDate - askedAt > MAX_ROUND_TRIP * this.#maxSkew) return false;
    const maxOffset = date - now + ownDate - askedAt;
    const reply: PeerDate = { kind, askedAt, offset: date - now, maxOffset, receivedAt: now };
    this.#replies.set(from, reply);
    this.#repliesSinceGain.set(from, reply);
    const round = owners
      .flatMap((owner) => this.#replies.get(owner) ?? [])
      .filter((other) => other.askedAt === askedAt);
    const takesDate = kind === 'cluster-date' && !this.isKnown;
    const offset = takesDate
      ? reply.offset
      : (this.#findOpposedMajority(round, owners.length) ??
        this.#findMiddleOwner(round, owners.length) ??
        this.#findMissedTime(from, reply));
    if (offset === undefined) return false;
    // If the two dates may be equal, moving would only add the delay of the reply.
    const moves = !takesDate || date < askedAt || date > ownDate;
    this.missedTicks = Math.max(0, this.missedTicks - Math.max(0, offset - this.#clock.offset));
    if (moves) this.#clock.offset = offset;
    this.#replies.clear();
    this.confirm(now);
    return moves;
  }

  /** Returns the earliest date, as an offset, of a majority that agrees within itself and not with this node. */
  #findOpposedMajority(round: readonly PeerDate[], ownerCount: number): number | undefined {
    const offsets = round
      .filter(({ offset }) => Math.abs(offset - this.#clock.offset) > this.#maxSkew)
      .map(({ offset }) => offset)
      .sort((a, b) => a - b);
    const span = majorityOf(ownerCount) - 1;
    return offsets.find((offset, index) => (offsets[index + span] ?? Infinity) - offset <= this.#maxSkew);
  }

  /** Rule 4: returns the offset of the owner with the median date, or of the earlier of two in the middle. */
  #findMiddleOwner(round: readonly PeerDate[], ownerCount: number): number | undefined {
    const own = this.#clock.offset;
    const ahead = round.toSorted((a, b) => b.offset - a.offset)[majorityOf(ownerCount) - 1];
    if (ahead?.kind === 'cluster-date' && ahead.offset > own + this.tolerance) return ahead.offset;
    const behind = round.toSorted((a, b) => a.maxOffset - b.maxOffset)[ownerCount - majorityOf(ownerCount)];
    if (behind?.kind === 'cluster-date' && behind.maxOffset < own - this.tolerance) return behind.maxOffset;
    return undefined;
  }

  /** Rule 5: returns the offset that makes up for a suspension, as far as the peer's clock has counted that time. */
  #findMissedTime(from: NodeId, { kind, offset }: PeerDate): number | undefined {
    const lead = this.#witnessLeads.get(from);
    if (lead === undefined) return undefined;
    const missed = Math.min(offset - lead - this.#clock.offset, this.missedTicks);
    return kind === 'cluster-date' && missed > this.tolerance ? this.#clock.offset + missed : undefined;
  }
}

/** Returns the cluster's time minus Unix time, from the nodes' offsets. Of two in the middle, that nearer to 0 counts. */
export function findMedianOffset(offsets: readonly number[]): number {
  const sorted = [...offsets].sort((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return Math.abs(low) < Math.abs(high) ? low : high;
}
