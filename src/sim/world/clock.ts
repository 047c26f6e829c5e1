import { assert, unreachable } from '../../base/lib/assert.ts';
import type { Tick } from '../../base/lib/numbers.ts';
import { type ClockFault, MAX_DRIFT_TERM } from '../acts/host-controls.ts';

/** A repaired clock that is ahead takes this many world ticks for one of its own, until it is right again. */
const SLEW_FACTOR = 2;

/**
 * A host's local clock, which faults can offset, drift, step or freeze. Converts between world ticks (the
 * simulation's true time) and the integer readings that the host's node sees.
 *
 * Since the last fault, the clock follows this line, which is flat while frozen:
 *
 *     lineStart + ⌊(worldTick − faultTick) · numerator / denominator⌋
 *
 * Readings are monotonic and never negative: if a fault moves the line below the current reading, the clock
 * stands still until the line catches up. If a fault ends while the clock is ahead, the clock runs at half
 * speed instead, because a stopped clock would stall the host.
 *
 * Timers fire by this clock, so a forward step fires them early and a backward step or freeze delays them.
 * Callers store each timer's due reading (`read(now) + after`) and must call `toWorldTick` again for every
 * timer after `applyFault`.
 */
export class HostClock {
  #faultTick = 0;
  #lineStart = 0;
  /** The speed relative to world time, as a fraction. */
  #numerator = 1;
  #denominator = 1;
  #isFrozen = false;
  /** The reading when the last fault was applied. Later readings are never lower. */
  #minReading = 0;
  /** True after a fault has ended: the lower bound `#minReading` then rises slowly, by `SLEW_FACTOR`. */
  #isSlewing = false;
  /** Fast path for a healthy clock: the reading minus the world tick. Undefined when the line must be evaluated. */
  #constantOffset: number | undefined = 0;

  /** Returns the reading at `worldTick`, which must not be before the last fault. */
  read(worldTick: Tick): Tick {
    if (this.#constantOffset !== undefined) return (worldTick + this.#constantOffset) as Tick;
    return Math.max(this.#minReadingAt(worldTick), this.#lineAt(worldTick)) as Tick;
  }

  /**
   * Returns the first world tick, at or after `worldTick`, at which the clock reads at least `due`. Returns
   * undefined if the clock is frozen short of `due`.
   */
  toWorldTick(due: Tick, worldTick: Tick): Tick | undefined {
    if (this.#constantOffset !== undefined) return Math.max(worldTick, due - this.#constantOffset) as Tick;
    if (this.read(worldTick) >= due) return worldTick;
    if (this.#isFrozen) return undefined;
    // The reading is the higher of the line and its lower bound, so whichever reaches `due` first decides.
    const ticksOnLine = Math.ceil(((due - this.#lineStart) * this.#denominator) / this.#numerator);
    const ticksSlewing = this.#isSlewing ? SLEW_FACTOR * (due - this.#minReading) : Infinity;
    return (this.#faultTick + Math.min(ticksOnLine, ticksSlewing)) as Tick;
  }

  /**
   * Applies a fault starting at `worldTick`. `offset` is relative to world time, and `sound` restores a
   * healthy clock. The others continue from the current line; `step` keeps the speed, even of a frozen clock.
   */
  applyFault(fault: ClockFault, worldTick: Tick): void {
    this.#minReading = this.read(worldTick);
    this.#lineStart = this.#lineAt(worldTick);
    this.#faultTick = worldTick;
    this.#isSlewing = fault.kind === 'sound';
    // A repaired clock that is not ahead shows world time at once, and can take the fast path again.
    this.#constantOffset = this.#isSlewing && this.#minReading <= worldTick ? 0 : undefined;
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
    const slewedTicks = this.#isSlewing ? Math.floor((worldTick - this.#faultTick) / SLEW_FACTOR) : 0;
    return this.#minReading + slewedTicks;
  }

  #lineAt(worldTick: Tick): number {
    if (this.#isFrozen) return this.#lineStart;
    const elapsedTicks = worldTick - this.#faultTick;
    return this.#lineStart + Math.floor((elapsedTicks * this.#numerator) / this.#denominator);
  }

  #followLine(start: number, numerator: number, denominator: number): void {
    assert(isDriftTerm(numerator) && isDriftTerm(denominator), `invalid speed ${numerator}/${denominator}`);
    this.#lineStart = start;
    this.#numerator = numerator;
    this.#denominator = denominator;
    this.#isFrozen = false;
  }
}

function isDriftTerm(value: number): boolean {
  return Number.isInteger(value) && value >= 1 && value <= MAX_DRIFT_TERM;
}
