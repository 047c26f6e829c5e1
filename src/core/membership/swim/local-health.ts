import type { Settings } from '../../settings.ts';
import type { Ticks } from '../../time.ts';
import { ticks } from '../../time.ts';

/**
 * How much this node distrusts its own observations; 0 is healthy. A node is probably slow itself if it misses
 * replies that others sent, is suspected though it is alive, or wakes up late. It then probes less often and
 * waits longer, instead of suspecting others.
 * Source: Dadgar, Phillips, Currey, Lifeguard, 2018, §IV-A (local health multiplier).
 */
export class LocalHealth {
  readonly #settings: Settings;
  #score = 0;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  get score(): number {
    return this.#score;
  }

  /** @param by added to the score: positive if the health got worse */
  change(by: number): void {
    this.#score = Math.max(0, Math.min(this.#settings.healthLimit, this.#score + by));
  }

  /** Extends a duration in proportion to the score. */
  stretch(span: Ticks): Ticks {
    return ticks(span * (1 + this.#score));
  }
}
