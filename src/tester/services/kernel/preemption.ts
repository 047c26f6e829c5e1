import type { Dice } from '../../../base/lib/random.ts';
import type { Preempt } from '../../../sim/acts/host-controls.ts';
import type { DelayNote } from '../../../sim/trace/kinds.ts';

const CALLS_PER_SPIKE = 4;

/** The fault `preempt` on one process. The tracer carries it out for a command, and `drawSpike` for a simulated Node. */
export class Preemption {
  /** As `plan_preemptions` in the tracer reads it. */
  readonly text: string;
  readonly #plan: Preempt;
  readonly #endTick: number;
  #leftCount: number;
  #restedAt = 0;

  /** @param endTick no stall lasts beyond it */
  constructor(plan: Preempt, endTick: number) {
    const { ticks, most = 0, times = Number.MAX_SAFE_INTEGER, place = '' } = plan;
    this.text = `${ticks} ${Math.max(ticks, most)} ${times} ${endTick} ${place}`;
    this.#plan = plan;
    this.#endTick = endTick;
    this.#leftCount = times;
  }

  /** Node's own code has one thread, so only its asynchronous file calls can be overtaken. */
  drawSpike(now: number, dice: Dice): DelayNote | undefined {
    if (this.#leftCount === 0 || now < this.#restedAt || dice.below(CALLS_PER_SPIKE) > 0) return undefined;
    const { ticks, most = 0 } = this.#plan;
    const ms = Math.min(ticks * dice.pick([1, 2, 4]), Math.max(ticks, most));
    if (now + ms > this.#endTick) return undefined;
    this.#leftCount -= 1;
    this.#restedAt = now + 1.5 * ms;
    return { kind: 'preempted', ms, place: 'before an asynchronous file call', isAtFile: true };
  }
}
