import type { ServerFiles } from './server-program.ts';
import type { ContentChange } from './undo-log.ts';

const PAGE_BYTES = 4096;
/** A larger file is not followed, since each sync compares all of it. */
export const MAX_MAPPED_BYTES = 256 * 1024 * 1024;

/**
 * A file that a program can change through a shared mapping, without a system call. Those writes are found by
 * comparing the file with a copy. So they enter the undo log late, but before the next sync or power failure.
 */
export class MappedFile {
  readonly #inode: number;
  readonly #files: ServerFiles;
  /** The content after the changes that are logged. Beyond `#size` it holds zeros. */
  #copy: Buffer;
  #size: number;

  constructor(inode: number, size: number, files: ServerFiles) {
    this.#inode = inode;
    this.#files = files;
    this.#copy = Buffer.from(files.readFile(inode, 0, size));
    this.#size = this.#copy.length;
  }

  get size(): number {
    return this.#size;
  }

  /** Applies a change that the tracer has logged to the copy. Returns false if the file has become too large. */
  follow(change: ContentChange): boolean {
    const size = change.kind === 'resize' ? change.size : Math.max(this.#size, change.offset + change.length);
    if (size > MAX_MAPPED_BYTES) return false;
    if (size > this.#copy.length) this.#copy = Buffer.concat([this.#copy], 2 * size);
    if (size < this.#size) this.#copy.fill(0, size, this.#size);
    this.#size = size;
    if (change.kind === 'write')
      this.#files.readFile(this.#inode, change.offset, change.length).copy(this.#copy, change.offset);
    return true;
  }

  /** Returns a write for each page that has changed through a mapping since the last call. */
  findWrites(): readonly ContentChange[] {
    const content = this.#files.readFile(this.#inode, 0, this.#size);
    const writes: ContentChange[] = [];
    for (let offset = 0; offset < content.length; offset += PAGE_BYTES) {
      const end = Math.min(offset + PAGE_BYTES, content.length);
      if (content.compare(this.#copy, offset, end, offset, end) === 0) continue;
      const oldBytes = Buffer.from(this.#copy.subarray(offset, end));
      writes.push({
        kind: 'write',
        inode: this.#inode,
        offset,
        length: end - offset,
        oldSize: this.#size,
        oldBytes,
      });
      content.copy(this.#copy, offset, offset, end);
    }
    return writes;
  }
}
