import { FileSystemError } from './file-error.ts';
import { TreeEntry } from './tree-entry.ts';

/** The maximum file size. Files are kept in the simulator's memory. */
export const MAX_FILE_BYTES = 64 * 1024 * 1024;

/** A file in the simulated file system: its contents, and the dirty range that a crash would lose. */
export class StoredFile extends TreeEntry {
  /** A single range that covers all bytes not yet flushed to the simulated disk. */
  #dirtyRange: { readonly from: number; readonly to: number } | undefined;
  #load: (() => Buffer) | undefined;
  /** May be longer than the file, to leave room for growth. */
  #bytes: Buffer = Buffer.alloc(0);
  #size = 0;
  /** Whether `#bytes` is the shared buffer that `load` returned, which must be copied before a write. */
  #isSharedBuffer = false;

  /** @param load returns the initial contents; called lazily, and its buffer is never modified */
  constructor(changedAt: number, load?: () => Buffer) {
    super(changedAt);
    this.#load = load;
  }

  get size(): number {
    this.#loadContent();
    return this.#size;
  }

  /** Returns a copy of the bytes in `[from, to)`, clamped to the file size. */
  read(from = 0, to = this.size): Buffer {
    this.#loadContent();
    return Buffer.from(this.#bytes.subarray(Math.min(from, this.#size), Math.min(to, this.#size)));
  }

  write(offset: number, bytes: Uint8Array, now: number): void {
    const end = offset + bytes.length;
    if (bytes.length === 0) return;
    const size = this.size;
    if (end > size) this.#grow(end);
    this.#ensureCapacity(Math.max(end, size));
    this.#bytes.set(bytes, offset);
    const { from, to } = this.#dirtyRange ?? { from: offset, to: end };
    this.#dirtyRange = { from: Math.min(from, offset), to: Math.max(to, end) };
    this.changedAt = now;
  }

  resize(size: number, now: number): void {
    this.#loadContent();
    if (size > this.#size) this.#grow(size);
    this.#size = size;
    // Cut the dirty range off at the new size.
    const { from, to } = this.#dirtyRange ?? { from: 0, to: 0 };
    this.#dirtyRange = from < Math.min(to, size) ? { from, to: Math.min(to, size) } : undefined;
    this.changedAt = now;
  }

  /** The length of the dirty range. */
  get dirtyBytes(): number {
    return this.#dirtyRange === undefined ? 0 : this.#dirtyRange.to - this.#dirtyRange.from;
  }

  /** Returns up to `maxBytes` from the start of the dirty range, with their offset, and marks them clean. */
  takeDirty(maxBytes = this.dirtyBytes): { readonly offset: number; readonly bytes: Buffer } | undefined {
    if (this.#dirtyRange === undefined) return undefined;
    const { from, to } = this.#dirtyRange;
    const end = Math.min(to, from + maxBytes);
    this.#dirtyRange = end < to ? { from: end, to } : undefined;
    return { offset: from, bytes: this.read(from, end) };
  }

  /** Marks the whole file as clean. */
  markFlushed(): void {
    this.#dirtyRange = undefined;
  }

  #loadContent(): void {
    const load = this.#load;
    if (load === undefined) return;
    this.#bytes = load();
    this.#size = this.#bytes.length;
    this.#load = undefined;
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
