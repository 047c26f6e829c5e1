import { logEntryField } from '../../../store/format/log-entry.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import { Writer } from '../codec/writer.ts';

const CHUNK_BYTES = 1024 * 1024;
/** The entries go into one frame, whose length has 32 bits, and a replay reads the whole file into one buffer. */
const MAX_BYTES = 2 ** 31 - CHUNK_BYTES;

/** The entries with which a flight record begins. They wait outside the heap, since the boot decides the header before them. */
export class EncodedLog {
  readonly maxBytes: number;
  readonly #writer = new Writer();
  #chunks: Buffer[] = [];
  #chunkBytes = 0;
  entryCount = 0;

  constructor(maxBytes: number) {
    this.maxBytes = Math.min(maxBytes, MAX_BYTES);
  }

  /** Whether the entries exceed `maxBytes`. None is kept then. */
  get isTooLong(): boolean {
    return this.#chunkBytes > this.maxBytes;
  }

  add(entry: LogEntry): void {
    if (this.isTooLong) return;
    logEntryField.write(this.#writer, entry);
    this.entryCount += 1;
    if (this.#writer.length < CHUNK_BYTES) return;
    this.#chunkBytes += this.#writer.length;
    // A copy, because the writer's buffer has room to spare.
    this.#chunks.push(Buffer.from(this.#writer.take()));
    if (this.isTooLong) this.#chunks = [];
  }

  /** Returns the bytes of the entries, and frees them here. */
  takeChunks(): readonly Buffer[] {
    return [...this.#chunks.splice(0), this.#writer.take()];
  }
}
