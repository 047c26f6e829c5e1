import { assert, unreachable } from '../lib/assert.ts';
import type { Tick } from '../lib/numbers.ts';
import type { ClockFault } from '../scenario/faults/hosts/host-controls.ts';

/** The largest numerator and denominator of a drift, so that its product with 2^33 ticks is an exact integer. */
const MAX_DRIFT_TERM = 0x10_0000;

/**
 * The clock of one host: its reading at each tick of the simulation, in integers.
 *
 * Since the last fault the clock follows a line, `lineStart + ⌊(worldTick − faultTick) · numerator / denominator⌋`,
 * which is flat if the clock is frozen. The reading never decreases: after a step back, or if the clock was ahead and
 * now runs slowly, it stops until the line has caught up. It is never below 0. When a fault ends while the clock is
 * ahead, the clock runs at half speed until time has caught up, since a clock that does not advance would stop its
 * host.
 *
 * A timer elapses when the clock shows the timer's due time. So a step ahead makes timers elapse at once, a step back
 * delays them, and those of a frozen clock wait. Store the due time of each timer (`read(now) + after`), and call
 * `toWorldTick` again for all of them after each `set`.
 */
export class HostClock {
  #faultTick = 0;
  #lineStart = 0;
  #numerator = 1;
  #denominator = 1;
  #isFrozen = false;
  /** The reading at the last fault, below which the clock never goes. */
  #minReading = 0;
  /** Whether `#minReading` increases, at half speed, after a fault has ended. */
  #isCatchingUp = false;
  /** How far the clock is ahead, while it runs at normal speed. A shortcut, since the clock is read for every event. */
  #ahead: number | undefined = 0;

  /** The reading at a tick of the simulation, which must not be before the last fault. */
  read(worldTick: Tick): Tick {
    if (this.#ahead !== undefined) return (worldTick + this.#ahead) as Tick;
    return Math.max(this.#minReadingAt(worldTick), this.#lineAt(worldTick)) as Tick;
  }

  /**
   * @returns the first tick of the simulation from `worldTick` on with a reading of `due` or more; undefined if the
   * clock never gets there
   */
  toWorldTick(due: Tick, worldTick: Tick): Tick | undefined {
    if (this.#ahead !== undefined) return Math.max(worldTick, due - this.#ahead) as Tick;
    if (this.read(worldTick) >= due) return worldTick;
    if (this.#isFrozen) return undefined;
    const span = Math.ceil(((due - this.#lineStart) * this.#denominator) / this.#numerator);
    const rise = this.#isCatchingUp ? 2 * (due - this.#minReading) : Infinity;
    return (this.#faultTick + Math.min(span, rise)) as Tick;
  }

  /**
   * Applies a fault from now on. `offset` is relative to the time of the simulation, and `sound` ends all faults; the
   * others start from the present reading. A step does not change the speed, even if that is 0.
   */
  set(fault: ClockFault, worldTick: Tick): void {
    this.#minReading = this.read(worldTick);
    this.#lineStart = this.#lineAt(worldTick);
    this.#faultTick = worldTick;
    this.#isCatchingUp = fault.kind === 'sound';
    this.#ahead = this.#isCatchingUp && this.#minReading <= worldTick ? 0 : undefined;
    switch (fault.kind) {
      case 'sound':
        return this.#followLine(worldTick, 1, 1);
      case 'offset':
        assert(Number.isSafeInteger(fault.ticks), `not an offset: ${fault.ticks}`);
        return this.#followLine(worldTick + fault.ticks, 1, 1);
      case 'drift':
        return this.#followLine(this.#lineStart, fault.numerator, fault.denominator);
      case 'step':
        assert(Number.isSafeInteger(fault.ticks), `not a step: ${fault.ticks}`);
        this.#lineStart += fault.ticks;
        return;
      case 'freeze':
        this.#isFrozen = true;
        return;
      default:
        return unreachable(fault);
    }
  }

  #minReadingAt(worldTick: Tick): number {
    return this.#minReading + (this.#isCatchingUp ? Math.floor((worldTick - this.#faultTick) / 2) : 0);
  }

  #lineAt(worldTick: Tick): number {
    if (this.#isFrozen) return this.#lineStart;
    return (
      this.#lineStart + Math.floor(((worldTick - this.#faultTick) * this.#numerator) / this.#denominator)
    );
  }

  #followLine(start: number, numerator: number, denominator: number): void {
    assert(
      isDriftTerm(numerator) && isDriftTerm(denominator),
      `not a pace of a clock: ${numerator}/${denominator}`,
    );
    this.#lineStart = start;
    this.#numerator = numerator;
    this.#denominator = denominator;
    this.#isFrozen = false;
  }
}

function isDriftTerm(value: number): boolean {
  return Number.isInteger(value) && value >= 1 && value <= MAX_DRIFT_TERM;
}
