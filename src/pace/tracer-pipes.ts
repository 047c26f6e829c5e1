import { closeSync, openSync, readSync, writeSync } from 'node:fs';

/** The file descriptors at which the tracer has its ends of the pipes; see `orders.c`. */
const ORDERS_FD = 100;
const REPLIES_FD = 101;
/** How long to wait for the tracer to create its pipes. */
const START_TIMEOUT_MS = 10_000;
const LINE_FEED = 10;
const EMPTY = Buffer.alloc(0);

/** Never changes: a wait for it is a sleep. */
const cell = new Int32Array(new SharedArrayBuffer(4));
const chunk = Buffer.alloc(65536);

/** A reply of the tracer: its kind, a number, and the output of the program since the last reply. `describeEnd` lists the kinds. */
export interface TracerReply {
  readonly kind: string;
  readonly number: number;
  readonly output: Buffer;
}

/**
 * Sends orders to a tracer and reads its replies, synchronously. Node cannot read synchronously from the pipes that it creates for a
 * child. So the tracer creates these, and they are opened through `/proc`.
 */
export class TracerPipes {
  readonly #replies: number;
  readonly #orders: number;
  /** Bytes after the last reply. The tracer may send the next reply before it is read. */
  #unparsed: Buffer = EMPTY;
  #isClosed = false;

  /** @param pid the id of the tracer. Its pipes may not exist yet */
  constructor(pid: number) {
    this.#replies = openWhenReady(`/proc/${pid}/fd/${REPLIES_FD}`, 'r');
    this.#orders = openWhenReady(`/proc/${pid}/fd/${ORDERS_FD}`, 'w');
  }

  order(now: number, input: string | Buffer): void {
    const head = `${now} ${Buffer.byteLength(input)}\n`;
    const order =
      typeof input === 'string' ? Buffer.from(head + input) : Buffer.concat([Buffer.from(head), input]);
    try {
      for (let written = 0; written < order.length; ) written += writeSync(this.#orders, order, written);
    } catch (error) {
      // The tracer was killed. The next `read` reports that.
      if ((error as NodeJS.ErrnoException).code !== 'EPIPE') throw error;
    }
  }

  read(): TracerReply {
    let bytes = this.#unparsed.length === 0 ? this.#readChunk() : this.#unparsed;
    while (!bytes.includes(LINE_FEED)) bytes = Buffer.concat([bytes, this.#readChunk()]);
    const start = bytes.indexOf(LINE_FEED) + 1;
    const [kind = '', number, size] = bytes.toString('latin1', 0, start - 1).split(' ');
    const end = start + Number(size);
    const parts = [bytes];
    for (let length = bytes.length; length < end; ) {
      const part = this.#readChunk();
      parts.push(part);
      length += part.length;
    }
    const whole = parts.length === 1 ? bytes : Buffer.concat(parts);
    this.#unparsed = whole.subarray(end);
    return { kind, number: Number(number), output: whole.subarray(start, end) };
  }

  /** Closes the pipes. The tracer then kills its program and ends. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    closeSync(this.#orders);
    closeSync(this.#replies);
  }

  #readChunk(): Buffer {
    const size = readSync(this.#replies, chunk);
    // The tracer has ended.
    return size === 0 ? Buffer.from('lost 0 0\n') : Buffer.from(chunk.subarray(0, size));
  }
}

/** Opens a file as soon as it exists. @throws Error after START_TIMEOUT_MS */
function openWhenReady(path: string, flags: string): number {
  for (const deadline = Date.now() + START_TIMEOUT_MS; ; ) {
    try {
      return openSync(path, flags);
    } catch (error) {
      if (Date.now() > deadline) throw error;
    }
    Atomics.wait(cell, 0, 0, 0.1);
  }
}
