import type { Tick } from '../../../base/model/time.ts';
import type { Clock } from '../runtime/clock.ts';

/** A clock fault, named as in scenarios. `sound` means healthy, and ends the current fault. */
export type ClockFault =
  | { readonly kind: 'sound' }
  /** Runs at normal speed, this many milliseconds ahead of real time. */
  | { readonly kind: 'offset'; readonly ticks: number }
  | ({ readonly kind: 'drift' } & Rate)
  /** Jumps by this many milliseconds from the time shown, and keeps its speed. */
  | { readonly kind: 'step'; readonly ticks: number }
  | { readonly kind: 'freeze' };

/** How fast a clock runs, as a fraction of real time. */
interface Rate {
  readonly numerator: number;
  readonly denominator: number;
}

const NORMAL_RATE: Rate = { numerator: 1, denominator: 1 };
const FROZEN_RATE: Rate = { numerator: 0, denominator: 1 };

/**
 * Wraps a node's clock to inject skew, drift, jumps and freezes in torture tests. Timers are not affected.
 *
 * The clock never runs backward. After a backward jump, it stands still until it has caught up. If a fault
 * ends while the clock is ahead, it runs at half speed until real time catches up.
 */
export class FaultyClock implements Clock {
  readonly #realClock: Clock;
  /** The faulty time is `#baseTime + (realTime - #baseRealTime) * #rate`. */
  #baseTime: number;
  #baseRealTime: number;
  #rate = NORMAL_RATE;
  /** The highest time returned so far. */
  #lastTime = 0;
  /** Set from the end of a fault until the next one. */
  #timeShownAtHeal: number | undefined;

  constructor(realClock: Clock) {
    this.#realClock = realClock;
    this.#baseRealTime = realClock.now();
    this.#baseTime = this.#baseRealTime;
  }

  now(): Tick {
    const realTime = this.#realClock.now();
    // After a fault ends, this keeps a clock that is ahead moving until real time overtakes it.
    const halfSpeedTime =
      this.#timeShownAtHeal === undefined
        ? 0
        : this.#timeShownAtHeal + Math.floor((realTime - this.#baseRealTime) / 2);
    this.#lastTime = Math.max(this.#lastTime, halfSpeedTime, this.#computeTime(realTime));
    return this.#lastTime as Tick;
  }

  setFault(fault: ClockFault): void {
    const realTime = this.#realClock.now();
    // Bring `#lastTime` up to date before the rate changes.
    this.now();
    this.#baseTime = this.#computeTime(realTime);
    this.#baseRealTime = realTime;
    this.#timeShownAtHeal = fault.kind === 'sound' ? this.#lastTime : undefined;
    switch (fault.kind) {
      case 'sound':
        return this.#rebase(realTime, NORMAL_RATE);
      case 'offset':
        return this.#rebase(realTime + fault.ticks, NORMAL_RATE);
      case 'drift':
        return this.#rebase(this.#baseTime, fault);
      case 'step':
        return this.#rebase(this.#baseTime + fault.ticks, this.#rate);
      case 'freeze':
        return this.#rebase(this.#baseTime, FROZEN_RATE);
    }
  }

  #computeTime(realTime: number): number {
    const { numerator, denominator } = this.#rate;
    return this.#baseTime + Math.floor(((realTime - this.#baseRealTime) * numerator) / denominator);
  }

  #rebase(baseTime: number, rate: Rate): void {
    this.#baseTime = baseTime;
    this.#rate = rate;
  }
}
