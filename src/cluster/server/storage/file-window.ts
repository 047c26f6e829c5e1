import type { FileHandle } from 'node:fs/promises';

/** Limit on a single read: 1 GiB, because the OS caps reads just below 2 GiB. */
const MAX_READ_BYTES = 1 << 30;

/** A sliding read buffer over a file, which lets recovery scan a large log without loading all of it. */
export class FileWindow {
  readonly #file: FileHandle;
  readonly #fileSize: number;
  #buffer: Buffer;
  /** The buffer holds `#loadedBytes` bytes of the file, starting at file offset `#start`. */
  #start = 0;
  #loadedBytes = 0;

  constructor(file: FileHandle, fileSize: number, capacity: number) {
    this.#file = file;
    this.#fileSize = fileSize;
    this.#buffer = Buffer.allocUnsafeSlow(Math.min(fileSize, capacity));
  }

  /** The buffer's size in bytes. It grows if `load` asks for more. */
  get capacity(): number {
    return this.#buffer.length;
  }

  /**
   * Returns a range of the file if it is already buffered, otherwise undefined. The range is cut short at the
   * end of the file, and is only valid until the next `load`.
   */
  peek(position: number, length: number): Buffer | undefined {
    const end = Math.min(position + length, this.#fileSize);
    const isLoaded = position >= this.#start && end <= this.#start + this.#loadedBytes;
    return isLoaded ? this.#buffer.subarray(position - this.#start, end - this.#start) : undefined;
  }

  /** Refills the buffer from `position` and returns the range. Throws if the file has been truncated. */
  async load(position: number, length: number): Promise<Buffer> {
    const neededBytes = Math.min(length, this.#fileSize - position);
    if (neededBytes > this.#buffer.length) this.#buffer = Buffer.allocUnsafeSlow(neededBytes);
    const bytesToLoad = Math.min(this.#buffer.length, this.#fileSize - position);
    this.#start = position;
    this.#loadedBytes = 0;
    while (this.#loadedBytes < bytesToLoad) {
      const offset = this.#loadedBytes;
      const maxBytes = Math.min(bytesToLoad - offset, MAX_READ_BYTES);
      const { bytesRead } = await this.#file.read(this.#buffer, offset, maxBytes, position + offset);
      if (bytesRead === 0) throw new Error(`the file ends at byte ${position + offset}`);
      this.#loadedBytes += bytesRead;
    }
    return this.#buffer.subarray(0, neededBytes);
  }
}
