import { BLOCK_BYTES } from '../kernel/disk/change.ts';
import type { ServerFiles } from './server-program.ts';
import type { ContentChange } from './undo-log.ts';

/** A file with more data is not followed, since a sync compares all of it. Pages of zeros do not count. */
export const MAX_MAPPED_BYTES = 256 * 1024 * 1024;
export const EMPTY_PAGE = Buffer.alloc(BLOCK_BYTES);

/**
 * A file that a program can change through a shared mapping, without a system call. Those writes are found by
 * comparing the file with a copy. So they enter the undo log late, but before the next sync or power failure.
 */
export class MappedFile {
  readonly #inode: number;
  readonly #files: ServerFiles;
  /** The pages after the changes that are logged, by offset. Missing ones hold zeros. */
  readonly #pages = new Map<number, Buffer>();
  #size: number;

  /** The copy starts as zeros, so the first call of `findWrites` returns what the file holds already. */
  constructor(inode: number, files: ServerFiles) {
    this.#inode = inode;
    this.#files = files;
    this.#size = files.getFileSize(inode);
  }

  get size(): number {
    return this.#size;
  }

  /** Applies a change that the tracer has logged to the copy. */
  follow(change: ContentChange): void {
    if (change.kind === 'resize') {
      this.#size = change.size;
      for (const [start, page] of this.#pages)
        if (start + BLOCK_BYTES > change.size) page.fill(0, Math.max(0, change.size - start));
      return;
    }
    const { offset, length } = change;
    const bytes = this.#files.readFile(this.#inode, offset, length);
    this.#size = Math.max(this.#size, offset + length);
    for (let start = offset - (offset % BLOCK_BYTES); start < offset + bytes.length; start += BLOCK_BYTES) {
      const page = this.#pages.getOrInsertComputed(start, () => Buffer.alloc(BLOCK_BYTES));
      bytes.copy(page, Math.max(0, offset - start), Math.max(0, start - offset));
    }
  }

  /** Returns a write for each page that has changed through a mapping, or undefined if the file has too much data. */
  findWrites(): readonly ContentChange[] | undefined {
    const [inode, oldSize] = [this.#inode, this.#size];
    const pages = this.#files.readPages(inode);
    if (pages === undefined) return undefined;
    // The program may have gone on, and cut the file short by a change that is not followed yet.
    const size = Math.min(oldSize, this.#files.getFileSize(inode));
    return [...new Set([...pages.keys(), ...this.#pages.keys()])]
      .sort((a, b) => a - b)
      .flatMap((offset): readonly ContentChange[] => {
        const [page = EMPTY_PAGE, old = EMPTY_PAGE] = [pages.get(offset), this.#pages.get(offset)];
        const length = Math.min(BLOCK_BYTES, size - offset);
        if (length <= 0 || page.compare(old, 0, length, 0, length) === 0) return [];
        this.#pages.set(offset, Buffer.concat([page.subarray(0, length)], BLOCK_BYTES));
        const oldBytes = old.subarray(0, length);
        const fillsHole = old === EMPTY_PAGE;
        return [{ kind: 'write', inode, offset, length, oldSize, oldBytes, fillsHole, isMapped: true }];
      });
  }
}
