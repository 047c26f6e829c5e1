/** Fills a store's log quickly. It overwrites a few keys if it may, since each new key costs a final read at every host. */

import type { Key } from '../../../base/model/ids.ts';
import type { RoundLimits } from '../../../sim/scenario/rounds/limits.ts';
import type { Prober } from '../explore/rounds/prober.ts';

const BATCH_SIZE = 8;
/** Small stores often compact their logs after a hundred entries. */
const WRITE_COUNT = 128;

export class Flood {
  readonly #prober: Prober;
  readonly #keys: Key[] = [];
  #leftCount: number;
  /** The number of the last write that it has sent. */
  #awaited = 0;

  /** It sends nothing if the scenario states the pace of its load. */
  constructor(prober: Prober, { hasDefaultPace }: RoundLimits, writeCount = WRITE_COUNT) {
    this.#prober = prober;
    this.#leftCount = hasDefaultPace ? writeCount : 0;
  }

  /** Sends another batch, once the store has acknowledged the end of the last one. */
  playTick(tick: number, maxSize = BATCH_SIZE): void {
    const prober = this.#prober;
    if ((prober.lastWrite?.number ?? -1) < this.#awaited) return;
    const size = Math.min(BATCH_SIZE, maxSize, this.#leftCount);
    this.#awaited = prober.writeCount + size;
    this.#leftCount -= size;
    for (let index = 0; index < size; index += 1) {
      const key = (prober.mayOverwrite && this.#keys[index]) || prober.nameKey();
      this.#keys[index] = key;
      prober.write(tick, undefined, key);
    }
  }
}
