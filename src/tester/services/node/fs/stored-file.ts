import { FileSystemError } from './file-error.ts';
import { Inode } from './inode.ts';

/** The maximum file size. Files are kept in the simulator's memory. */
export const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** A file in the simulated file system. */
export class StoredFile extends Inode {
  /** Returns the initial contents. Called lazily, and its buffer is never modified. */
  load: (() => Buffer) | undefined;
  /** May be longer than the file, to leave room for growth. */
  #bytes: Buffer = Buffer.alloc(0);
  #size = 0;
  /** Whether `#bytes` is the shared buffer that `load` returned, which must be copied before a write. */
  #isSharedBuffer = false;

  get size(): number {
    this.#loadContent();
    return this.#size;
  }

  /** Returns a copy of the bytes in `[from, to)`, clamped to the file size. */
  read(from = 0, to = this.size): Buffer {
    this.#loadContent();
    return Buffer.from(this.#bytes.subarray(Math.min(from, this.#size), Math.min(to, this.#size)));
  }

  write(offset: number, bytes: Uint8Array): void {
    const end = offset + bytes.length;
    if (end > this.size) this.#grow(end);
    this.#ensureCapacity(this.#size);
    this.#bytes.set(bytes, offset);
  }

  resize(size: number): void {
    if (size > this.size) this.#grow(size);
    this.#size = size;
  }

  #loadContent(): void {
    const { load } = this;
    if (load === undefined) return;
    this.#bytes = load();
    this.#size = this.#bytes.length;
    this.load = undefined;
    this.#isSharedBuffer = true;
  }

  /** Extends the file with zeros. */
  #grow(size: number): void {
    if (size > MAX_FILE_BYTES) throw new FileSystemError('EFBIG');
    this.#ensureCapacity(size);
    this.#bytes.fill(0, this.#size, size);
    this.#size = size;
  }

  /** Makes `#bytes` writable and at least `size` long. It grows by doubling, so appending stays cheap. */
  #ensureCapacity(size: number): void {
    if (!this.#isSharedBuffer && size <= this.#bytes.length) return;
    const newBuffer = Buffer.alloc(Math.max(size, Math.min(2 * this.#size, MAX_FILE_BYTES)));
    newBuffer.set(this.#bytes.subarray(0, this.#size));
    this.#bytes = newBuffer;
    this.#isSharedBuffer = false;
  }
}
