import type { Tick } from '../../core/time.ts';
import type { Clock } from '../runtime/clock.ts';

/** A clock fault, named as in scenarios. `sound` means healthy, and ends the current fault. */
export type ClockFault =
  | { readonly kind: 'sound' }
  | { readonly kind: 'offset'; readonly ticks: number }
  | { readonly kind: 'drift'; readonly numerator: number; readonly denominator: number }
  | { readonly kind: 'step'; readonly ticks: number }
  | { readonly kind: 'freeze' };

/**
 * Wraps a node's clock to inject skew, drift, jumps and freezes in torture tests. Timers are not affected.
 *
 * The clock never runs backward. After a backward jump, it stands still until it has caught up. If a fault
 * ends while the clock is ahead, it runs at half speed until real time catches up.
 */
export class FaultyClock implements Clock {
  readonly #realClock: Clock;
  /** The faulty time is `#baseTime + (realTime - #baseRealTime) * #numerator / #denominator`. */
  #baseTime: number;
  #baseRealTime: number;
  #numerator = 1;
  #denominator = 1;
  /** The highest time returned so far. */
  #lastTime = 0;
  /** The time that this clock showed when the fault ended. */
  #healedAt: number | undefined;

  constructor(realClock: Clock) {
    this.#realClock = realClock;
    this.#baseRealTime = realClock.now();
    this.#baseTime = this.#baseRealTime;
  }

  now(): Tick {
    const realTime = this.#realClock.now();
    const halfSpeedTime =
      this.#healedAt === undefined ? 0 : this.#healedAt + Math.floor((realTime - this.#baseRealTime) / 2);
    this.#lastTime = Math.max(this.#lastTime, halfSpeedTime, this.#computeTime(realTime));
    return this.#lastTime as Tick;
  }

  set(fault: ClockFault): void {
    const realTime = this.#realClock.now();
    // Bring `#lastTime` up to date before the rate changes.
    this.now();
    this.#baseTime = this.#computeTime(realTime);
    this.#baseRealTime = realTime;
    this.#healedAt = fault.kind === 'sound' ? this.#lastTime : undefined;
    switch (fault.kind) {
      case 'sound':
        return this.#setRate(realTime, 1, 1);
      case 'offset':
        return this.#setRate(realTime + fault.ticks, 1, 1);
      case 'drift':
        return this.#setRate(this.#baseTime, fault.numerator, fault.denominator);
      case 'step':
        this.#baseTime += fault.ticks;
        return;
      case 'freeze':
        return this.#setRate(this.#baseTime, 0, 1);
    }
  }

  #computeTime(realTime: number): number {
    return (
      this.#baseTime + Math.floor(((realTime - this.#baseRealTime) * this.#numerator) / this.#denominator)
    );
  }

  #setRate(baseTime: number, numerator: number, denominator: number): void {
    this.#baseTime = baseTime;
    this.#numerator = numerator;
    this.#denominator = denominator;
  }
}
