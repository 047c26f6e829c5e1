import { type Ticks, ticks } from '../../../../base/model/time.ts';
import type { Settings } from '../../settings.ts';

/**
 * Lifeguard's local health score: how much this SWIM node doubts its own observations. 0 is healthy. The
 * score rises when the node misses replies, has to refute a suspicion, or wakes up late. The node then probes
 * less often and waits longer, rather than blaming others.
 * Source: Dadgar, Phillips and Currey, Lifeguard, 2018, §IV-A (local health multiplier).
 */
export class LocalHealth {
  readonly #settings: Settings;
  #score = 0;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** Adds `delta` to the score, clamped to [0, `healthLimit`]. A positive delta means worse health. */
  adjustScore(delta: number): void {
    this.#score = Math.max(0, Math.min(this.#settings.healthLimit, this.#score + delta));
  }

  /** Multiplies a probe interval or timeout by 1 + score. */
  scaleDuration(duration: Ticks): Ticks {
    return ticks(duration * (1 + this.#score));
  }
}
