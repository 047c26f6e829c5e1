import { unreachable } from '../../../base/lib/assert.ts';
import type { ClockFault } from '../../../sim/acts/host-controls.ts';

/**
 * The time of day on a host of services, in milliseconds since the start of the run. Faults move it forward
 * and back, and change neither the monotonic clock nor timers. It keeps running while the host is down.
 */
export class WallClock {
  /** Since the last fault, the clock follows a line through this point. */
  #faultTick = 0;
  #readingAtFault: number;
  #speed = { numerator: 1, denominator: 1 };

  constructor(offsetMs = 0) {
    this.#readingAtFault = offsetMs;
  }

  read(tick: number): number {
    const { numerator, denominator } = this.#speed;
    return this.#readingAtFault + Math.floor(((tick - this.#faultTick) * numerator) / denominator);
  }

  applyFault(fault: ClockFault, tick: number): void {
    this.#readingAtFault = this.read(tick);
    this.#faultTick = tick;
    switch (fault.kind) {
      case 'sound':
      case 'offset':
        this.#readingAtFault = tick + (fault.kind === 'offset' ? fault.ticks : 0);
        this.#speed = { numerator: 1, denominator: 1 };
        return;
      case 'step':
        this.#readingAtFault += fault.ticks;
        return;
      case 'drift':
        this.#speed = fault;
        return;
      case 'freeze':
        this.#speed = { numerator: 0, denominator: 1 };
        return;
      default:
        return unreachable(fault);
    }
  }
}
