import { open } from 'node:fs/promises';
import { type Batch, readBatches } from './batch.ts';
import type { RecoveredEntries } from './recovered-entries.ts';

/** Reads a snapshot file, or consecutive log files, during the recovery of `LogFileEngine`. */
export class LogReader {
  readonly #recovered: RecoveredEntries;
  /** The index of the next entry that is expected. Earlier entries are skipped. */
  nextIndex: number;
  /** Whether the last file ended in a partly written batch. Tears in earlier files were reported before. */
  isTorn = false;
  /** Whether the last batch was empty, which marks the end of a complete snapshot. */
  hasEndMarker = false;

  constructor(recovered: RecoveredEntries, startIndex: number) {
    this.#recovered = recovered;
    this.nextIndex = startIndex;
  }

  /**
   * @param firstIndex the index of the file's first entry
   * @param endIndex where the next file begins. Entries from there on are ignored, because a process that had
   * already lost the folder's lock wrote them.
   */
  async readFile(path: string, firstIndex: number, endIndex = Number.POSITIVE_INFINITY): Promise<void> {
    await using file = await open(path);
    // Iterate by hand, because `for await` would discard the generator's return value.
    const batches = readBatches(file, firstIndex);
    let result = await batches.next();
    for (; result.done !== true; result = await batches.next()) this.#addBatch(result.value, endIndex);
    this.isTorn = result.value;
  }

  /** Reports the entries before `index` as lost, unless they have been read. */
  skipTo(index: number): void {
    for (; this.nextIndex < index; this.nextIndex += 1) this.#recovered.addLost();
  }

  #addBatch({ firstIndex, entries }: Batch, endIndex: number): void {
    this.skipTo(Math.min(firstIndex, endIndex));
    const newEntries = entries.slice(this.nextIndex - firstIndex, Math.max(0, endIndex - firstIndex));
    for (const entry of newEntries) this.#recovered.add(entry);
    this.nextIndex += newEntries.length;
    this.hasEndMarker = entries.length === 0;
  }
}
