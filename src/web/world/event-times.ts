import { type EventLog, findTickStarts } from '../../runner/report/recording/event-log.ts';

/** Compensates for rounding errors, so that `eventsAt(timeOf(n))` equals n. */
const EPSILON = 1e-9;

/**
 * Converts between playback times (fractional ticks) and event counts. The events of a tick are spread evenly
 * across it, so the player can step through them one by one. For example, if tick 7 has four events, they
 * complete at the times 7.25, 7.5, 7.75 and 8.
 */
export class EventTimes {
  readonly lastTick: number;
  readonly #log: EventLog;
  readonly #firstEventByTick: Int32Array;

  constructor(log: EventLog, endTick: number) {
    this.#log = log;
    this.lastTick = Math.max(endTick - 1, log.tick[log.length - 1] ?? 0);
    this.#firstEventByTick = findTickStarts(log, this.lastTick);
  }

  /** Returns the number of events before `tick`. */
  countBefore(tick: number): number {
    return this.#firstEventByTick[Math.max(0, Math.min(Math.ceil(tick), this.lastTick + 1))] as number;
  }

  /** Returns the number of events that have happened by `time`. */
  eventsAt(time: number): number {
    const tick = Math.max(0, Math.min(Math.floor(time), this.lastTick + 1));
    const firstEvent = this.countBefore(tick);
    return firstEvent + Math.floor((time - tick) * (this.countBefore(tick + 1) - firstEvent) + EPSILON);
  }

  /** Returns the time at which the event with this index has just happened. */
  timeAfter(eventIndex: number): number {
    return this.timeOf(eventIndex + 1);
  }

  /** Returns the earliest time by which `count` events have happened. `count` is rounded down. */
  timeOf(count: number): number {
    const wholeCount = Math.floor(count);
    if (wholeCount <= 0) return 0;
    if (wholeCount >= this.#log.length) return this.lastTick + 1;
    // After the last event of a tick, the time is the end of that tick.
    const tick = this.#log.tick[wholeCount - 1] as number;
    const firstEvent = this.countBefore(tick);
    return tick + (wholeCount - firstEvent) / Math.max(1, this.countBefore(tick + 1) - firstEvent);
  }
}
