import type { Tick } from '../../../base/model/time.ts';

/**
 * - `comparing`: the node has just started, or its clock has leaped, and it waits for the other owners' dates.
 * - `confirmed`: a majority of the owners has about the same date.
 * - `wrong`: a majority is far ahead, or a majority is far behind.
 * - `unconfirmed`: there is no majority for either.
 */
export type ClockStatus = 'comparing' | 'confirmed' | 'wrong' | 'unconfirmed';

/**
 * Turns the `now` of inputs, which never runs backward and measures durations, into the date, which other nodes get
 * to see in versions and expiry times. `ClockComparison` sets the fields.
 */
export class WallClock {
  status: ClockStatus = 'confirmed';
  /** The date minus `now`. */
  offset = 0;
  /** The last date at which the status was `confirmed`, or 0. */
  lastConfirmedDate = 0;
  /** The `now` up to which the confirmation counts as recent. */
  freshUntil = Number.POSITIVE_INFINITY;

  /** Whether the clock is wrong, or may be found wrong in a moment. */
  get isSuspect(): boolean {
    return this.status === 'wrong' || this.status === 'comparing';
  }

  /** Returns the date by which values expire and versions are stamped. It stands still while the clock is not confirmed. */
  read(now: Tick): Tick {
    const date = this.readUnconfirmed(now);
    return this.status === 'confirmed' ? date : (Math.min(date, this.lastConfirmedDate) as Tick);
  }

  readUnconfirmed(now: Tick): Tick {
    return (now + this.offset) as Tick;
  }
}
