import { majorityOf } from '../../../base/lib/numbers.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { DateReply } from './clock-message.ts';
import type { WallClock } from './wall-clock.ts';

/** As a share of the tolerated skew: the slowest round trip from which a date is taken. */
const MAX_ROUND_TRIP = 1 / 5;
/** As a share of the tolerated skew: a smaller change of the offset is not stored. */
const MIN_OFFSET_CHANGE = 1 / 20;
const MAX_UNSTORED_TICKS = 500;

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

/** Decides where a node's date comes from, by the three rules in the README. `ClockComparison` calls it. */
export class ClusterTime {
  /** Whether the date is the cluster's time. It is not after a start, or after a leap of `now`. */
  isKnown = false;
  /** What the driver should store. A new object replaces it after each change. */
  toStore: StoredTime | undefined;
  readonly #clock: WallClock;
  readonly #maxSkew: number;
  readonly #stored: StoredTime;
  #systemOffset = 0;
  /** The latest reply of each node, as the `WallClock.offset` that gives its date without being ahead of it. */
  readonly #replies = new Map<NodeId, { readonly askedAt: Tick; readonly offset: number }>();

  constructor({ systemOffset, stored }: TimeAtStart, clock: WallClock, maxSkew: number, now: Tick) {
    this.#clock = clock;
    this.#maxSkew = maxSkew;
    this.#stored = stored ?? { offset: 0, date: 0 };
    this.setSystemOffset(systemOffset, now);
  }

  /** Returns whether the date has moved, as it does only while it is a guess. */
  setSystemOffset(systemOffset: number, now: Tick): boolean {
    this.#systemOffset = systemOffset;
    if (this.isKnown) this.confirm(now);
    if (this.toStore !== undefined) return false;
    const { offset, date } = this.#stored;
    // A machine that once booted with its clock ahead may have done so again, and the error must not count twice.
    const mayBeAhead = offset > 0 && now + systemOffset >= date;
    this.#clock.offset = Math.max(systemOffset + (mayBeAhead ? 0 : offset), date - now);
    return true;
  }

  /** Makes the present date the cluster's time. */
  confirm(now: Tick): void {
    this.isKnown = true;
    const offset = this.#clock.offset - this.#systemOffset;
    const { offset: previous } = this.toStore ?? this.#stored;
    const tolerance = Math.min(MAX_UNSTORED_TICKS, MIN_OFFSET_CHANGE * this.#maxSkew);
    const rounded = [previous, 0].find((candidate) => Math.abs(candidate - offset) < tolerance) ?? offset;
    if (rounded !== this.toStore?.offset)
      this.toStore = { offset: rounded, date: this.#clock.readUnconfirmed(now) };
  }

  /** Returns whether the date has moved. */
  onReply(from: NodeId, { kind, askedAt, date }: DateReply, owners: readonly NodeId[], now: Tick): boolean {
    const ownDate = this.#clock.readUnconfirmed(now);
    if (!owners.includes(from) || ownDate - askedAt > MAX_ROUND_TRIP * this.#maxSkew) return false;
    this.#replies.set(from, { askedAt, offset: date - now });
    const takesDate = kind === 'cluster-date' && !this.isKnown;
    const offset = takesDate ? date - now : this.#findOpposedMajority(askedAt, owners);
    if (offset === undefined) return false;
    // If the two dates may be equal, moving would only add the delay of the reply.
    const moves = !takesDate || date < askedAt || date > ownDate;
    if (moves) this.#clock.offset = offset;
    this.#replies.clear();
    this.confirm(now);
    return moves;
  }

  /** Returns the earliest date, as an offset, of a majority that agrees within itself and not with this node. */
  #findOpposedMajority(askedAt: Tick, owners: readonly NodeId[]): number | undefined {
    const offsets = owners
      .flatMap((owner) => this.#replies.get(owner) ?? [])
      .filter(
        (reply) => reply.askedAt === askedAt && Math.abs(reply.offset - this.#clock.offset) > this.#maxSkew,
      )
      .map(({ offset }) => offset)
      .sort((a, b) => a - b);
    const span = majorityOf(owners.length) - 1;
    return offsets.find((offset, index) => (offsets[index + span] ?? Infinity) - offset <= this.#maxSkew);
  }
}

/** Returns the cluster's time minus Unix time, from the nodes' offsets. Of two in the middle, that nearer to 0 counts. */
export function findMedianOffset(offsets: readonly number[]): number {
  const sorted = [...offsets].sort((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return Math.abs(low) < Math.abs(high) ? low : high;
}
