import type { EventLog } from '../../explore/recorded/event-log.ts';
import { tickStarts } from '../../explore/recorded/event-log.ts';

/** Compensates for rounding errors, so that `eventsAt(momentOf(n))` is n. */
const ROUNDING = 1e-9;

/**
 * Converts between times and numbers of events. The events of a tick are spread evenly over it, so every number of events has
 * a time of its own.
 */
export class Times {
  readonly lastTick: number;
  readonly #log: EventLog;
  readonly #starts: Int32Array;

  constructor(log: EventLog, endTick: number) {
    this.#log = log;
    this.lastTick = Math.max(endTick - 1, log.tick[log.length - 1] ?? 0);
    this.#starts = tickStarts(log, this.lastTick);
  }

  /** The number of events before a tick. */
  before(tick: number): number {
    return this.#starts[Math.max(0, Math.min(Math.ceil(tick), this.lastTick + 1))] as number;
  }

  /** The number of events that have happened at a time. */
  eventsAt(time: number): number {
    const tick = Math.max(0, Math.min(Math.floor(time), this.lastTick + 1));
    const begin = this.before(tick);
    return begin + Math.floor((time - tick) * (this.before(tick + 1) - begin) + ROUNDING);
  }

  /** The earliest time at which `count` events have happened. Fractions of `count` are ignored. */
  momentOf(count: number): number {
    const events = Math.floor(count);
    if (events <= 0) return 0;
    if (events >= this.#log.length) return this.lastTick + 1;
    // After the last event of a tick, the time is the end of that tick.
    const tick = this.#log.tick[events - 1] as number;
    const begin = this.before(tick);
    return tick + (events - begin) / Math.max(1, this.before(tick + 1) - begin);
  }
}
