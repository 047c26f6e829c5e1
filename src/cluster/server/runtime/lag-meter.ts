import { performance } from 'node:perf_hooks';
import type { RequestId } from '../../../base/model/ids.ts';
import type { Selection, WatchPosition } from '../../../base/model/watch-event.ts';
import type { Runtime } from './runtime.ts';

/** One a minute, if tombstones are kept for at least ten minutes. */
const MARKS_PER_LIFE = 10;
/** A watch that has passed none of these counts as far behind as it was before. */
const MAX_MARKS = 180;
/** No key is empty. */
const NO_KEYS: Selection = { prefix: '', isSingleKey: true };

/** Every change before the `performance.now()` time `at` lies before `position`. */
interface Mark {
  readonly at: number;
  readonly position: WatchPosition;
}

/**
 * Tells how far in time a watch is behind. A position holds only change numbers, so the meter regularly marks where
 * the members' change logs end. A watch that has passed a mark has reported all changes before its time. Once that
 * is before the horizon of the purge history, a deletion may be purged before the watch gets to it.
 */
export class LagMeter {
  readonly #intervalMs: number;
  /** Oldest first. */
  readonly #marks: Mark[] = [];
  #probe: { readonly runtime: Pick<Runtime, 'unwatch'>; readonly watch: RequestId } | undefined;
  #probedAt = performance.now();

  /** @param shortestLifeMs for how long every tombstone is kept */
  constructor(shortestLifeMs: number) {
    this.#intervalMs = shortestLifeMs / MARKS_PER_LIFE;
  }

  /** Sets a mark if one is due. The first position of a watch from now is the end of all change logs. */
  update(runtime: Pick<Runtime, 'watch' | 'unwatch'>): void {
    const at = performance.now();
    if (at - this.#probedAt < this.#intervalMs) return;
    this.stop();
    this.#probedAt = at;
    const watch = runtime.watch({ selection: NO_KEYS, fromNow: true, credit: 0 }, (event) => {
      if (event.kind === 'reached') this.#marks.push({ at, position: event.position });
      if (this.#marks.length > MAX_MARKS) this.#marks.shift();
    });
    this.#probe = { runtime, watch };
  }

  stop(): void {
    this.#probe?.runtime.unwatch(this.#probe.watch);
    this.#probe = undefined;
  }

  /** Returns the time of the latest mark that `position` has passed, or -Infinity. */
  findTime(position: WatchPosition): number {
    const hasPassed = (mark: Mark): boolean =>
      mark.position.every((end) => {
        const cursor = position.find(({ member }) => member === end.member);
        return cursor?.incarnation === end.incarnation && cursor.upTo >= end.upTo;
      });
    return this.#marks.findLast(hasPassed)?.at ?? Number.NEGATIVE_INFINITY;
  }
}
