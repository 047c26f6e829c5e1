/** Notices work on files beyond the usual writes and syncs, such as a compaction, a snapshot or a repair at the start. */

import type { DiskEvent } from '../../../sim/trace/disk-event.ts';

/** A step is rare if the most frequent one has come more than so many times as often. */
const RARITY = 4;

export class FileWork {
  readonly #counts = new Map<string, number>();
  readonly #steps = new Set<string>();
  #maxCount = 0;

  add(event: DiskEvent): void {
    if (!('path' in event)) return;
    const step = `${event.kind} ${event.path.replaceAll(/\w*\d\w*/g, '#')}`;
    if (this.#steps.has(step)) return;
    const count = (this.#counts.get(step) ?? 0) + 1;
    this.#counts.set(step, count);
    this.#maxCount = Math.max(this.#maxCount, count);
    this.#steps.add(step);
  }

  /** Call this in each tick. Returns the last rare step since the previous call, such as `rename data/snapshot-#`. */
  take(): string | undefined {
    const steps = [...this.#steps];
    this.#steps.clear();
    return steps.findLast(
      (step) => !step.startsWith('write') || RARITY * (this.#counts.get(step) ?? 0) < this.#maxCount,
    );
  }
}
