import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PRIVATE_FILE_MODE } from '../../../base/os/make-folder.ts';
import { syncFolder } from './replace-file.ts';

/**
 * An empty file such as `700.written`, which says that the log has had at least 700 entries. It shows the loss of the
 * last log files, which leaves no gap. It cannot be torn.
 *
 * Invariant: it counts only durable entries. So it stays true after a crash at any point, and also while an earlier
 * release, which ignores it, extends or compacts the log. If that release begins the log again, a node needlessly
 * fetches its records once.
 */
export class LengthMarker {
  readonly #folder: string;
  /** 0 without a marker. */
  length = 0;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** A crash can leave several files, of which the highest counts. */
  async read(): Promise<number> {
    this.length = Math.max(0, ...(await this.#listLengths()));
    return this.length;
  }

  /** Calls may overlap. */
  async raise(length: number): Promise<void> {
    await writeFile(this.#path(length), '', { mode: PRIVATE_FILE_MODE });
    await syncFolder(this.#folder);
    this.length = Math.max(this.length, length);
    await this.#removeBelow(length);
  }

  /** This is durable once the folder is synced, as it is for a new log file. */
  remove(): Promise<void> {
    return this.#removeBelow(Number.POSITIVE_INFINITY);
  }

  async #removeBelow(end: number): Promise<void> {
    for (const length of await this.#listLengths())
      if (length < end) await rm(this.#path(length), { force: true });
  }

  async #listLengths(): Promise<readonly number[]> {
    return (await readdir(this.#folder))
      .flatMap((name) => /^(\d+)\.written$/.exec(name)?.slice(1) ?? [])
      .map(Number);
  }

  #path(length: number): string {
    return join(this.#folder, `${length}.written`);
  }
}
