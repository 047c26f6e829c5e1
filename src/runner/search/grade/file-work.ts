/** Notices work on files beyond the usual writes and syncs, such as a compaction, a snapshot or a repair at the start. */

import type { DiskEvent } from '../../../sim/trace/disk-event.ts';

/** A write to a file is rare if the most frequent one has come more than so many times as often. */
const RARITY = 4;
const BLOCK_BYTES = 4096;

/** The last rare step of a tick, such as `rename data/snapshot-#`. A kill leaves what was made, and a crash what is durable. */
export interface FileSteps {
  made?: string;
  durable?: string;
}

export class FileWork {
  /** How many more writes like the last fit into the current block of the busiest file. */
  fittingWrites = Infinity;
  readonly #counts = new Map<string, number>();
  /** The rare steps, by host and change. */
  readonly #rareSteps = new Map<string, string>();
  #steps: FileSteps = {};
  #maxCount = 0;
  #lastStep = '';

  add(event: DiskEvent): void {
    if (event.kind === 'durable')
      for (const change of event.changes) {
        const step = this.#rareSteps.get(`${event.host} ${change}`);
        if (step !== undefined) this.#steps.durable = step;
      }
    if (!('path' in event)) return;
    const step = `${event.kind} ${event.path.replaceAll(/\w*\d\w*/g, '#')}`;
    // The many writes of one snapshot count once.
    const count = (this.#counts.get(step) ?? 0) + Number(step !== this.#lastStep);
    this.#lastStep = step;
    this.#counts.set(step, count);
    this.#maxCount = Math.max(this.#maxCount, count);
    if (event.kind === 'write' && count === this.#maxCount) {
      const { length } = event.bytes;
      this.fittingWrites = Math.floor((BLOCK_BYTES - ((event.offset + length) % BLOCK_BYTES)) / length);
    }
    // Each boot numbers its changes anew.
    const change = `${event.host} ${event.change}`;
    this.#rareSteps.delete(change);
    if (event.kind === 'write' && RARITY * count >= this.#maxCount) return;
    this.#rareSteps.set(change, step);
    this.#steps.made = step;
  }

  /** Call this in each tick. */
  take(): FileSteps {
    const steps = this.#steps;
    [this.#steps, this.#lastStep] = [{}, ''];
    return steps;
  }
}
