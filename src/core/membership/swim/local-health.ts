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

  /** Adds `delta` to the score, within its limits. A positive delta means worse health. */
  adjustScore(delta: number): void {
    this.#score = Math.max(0, Math.min(this.#settings.healthLimit, this.#score + delta));
  }

  /** Multiplies a probe interval or timeout by 1 + score. */
  scaleDuration(duration: Ticks): Ticks {
    return ticks(duration * (1 + this.#score));
  }
}
