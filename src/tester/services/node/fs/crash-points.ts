/** Halts a simulated Node at a crash point. Its code is unwound by an error, and the kernel ignores what it still does. */

import { isLogMessage } from '../../../../sim/trace/disk-event.ts';
import type { FileStep, ProcessPoints } from '../../kernel/crash-points.ts';
import { BLOCK_BYTES, isAppend, spansBlocks, type Write } from '../../kernel/disk/change.ts';
import { WORKING_DIRECTORY } from './initial-files.ts';

/** After so many errors the calls pretend to succeed, or code that retries for ever would never return. */
const MAX_ERRORS = 1000;

export class NodeCrashPoints {
  readonly #points: ProcessPoints | undefined;
  readonly #readStack: FileStep['readStack'];
  #errorCount = 0;

  constructor(points?: ProcessPoints, readStack?: FileStep['readStack']) {
    this.#readStack = readStack;
    this.#points = points;
  }

  /** Returns true if the process is not halted, and otherwise throws or returns false. */
  checkRunning(): boolean {
    if (!this.#points?.haltIfDue()) return true;
    this.#errorCount += 1;
    if (this.#errorCount > MAX_ERRORS) return false;
    throw new Error('the process has halted');
  }

  pass(call: FileStep['call'], path: string, more?: Pick<FileStep, 'target' | 'part' | 'isTearable'>): void {
    if (this.#points?.pass({ call, path, ...more, folder: WORKING_DIRECTORY, readStack: this.#readStack }))
      this.checkRunning();
  }
}

/** See `print` of `FileStep`. */
export function isMessage(
  { offset, oldSize, bytes }: Write & { readonly bytes: Buffer },
  path: string,
): boolean {
  return offset === oldSize && isLogMessage(path, bytes.toString('latin1', 0, 63));
}

export function locateWrite(write: Write): Pick<FileStep, 'part' | 'isTearable'> {
  return { part: findPart(write), isTearable: (write.oldSize ?? 0) > 0 && spansBlocks(write) };
}

function findPart(write: Write): FileStep['part'] {
  if (write.offset < Math.min(BLOCK_BYTES, write.oldSize ?? 0)) return 'head';
  return isAppend(write) ? 'end' : 'middle';
}
