import { fstatSync, statSync, writeSync } from 'node:fs';

import { describeSystemError, isSystemError } from './system-error.ts';
import { badInput } from './user-error.ts';

const STANDARD_OUTPUT = 1;
const STANDARD_ERROR = 2;
const PIPE_RETRY_DELAY_MS = 2;

/** Moves the cursor of a terminal to the start of its line, and erases the line. */
export const ERASE_LINE = '\r\u001b[K';
/**
 * Standard output or standard error, written synchronously. After its reader has closed it, as `| head` does, output is
 * dropped, and the command ends with its usual status. Other write errors end the command, except on standard error.
 */
class Output {
  readonly #fd: number;
  #isOpen = true;

  constructor(fd: number) {
    this.#fd = fd;
  }

  line(text = ''): void {
    this.write(`${text}\n`);
  }

  write(text: string): void {
    let unwrittenBytes = Buffer.from(text, 'utf8');
    while (this.#isOpen && unwrittenBytes.length > 0)
      unwrittenBytes = unwrittenBytes.subarray(this.#writeSome(unwrittenBytes));
  }

  /** False once the reader has closed the stream, so that an endless command can end. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Whether the stream is a terminal: a character device other than /dev/null. `isatty` would load `node:tty`, which delays
   * the start.
   */
  get isTerminal(): boolean {
    try {
      const device = fstatSync(this.#fd);
      return device.isCharacterDevice() && device.rdev !== statSync('/dev/null').rdev;
    } catch {
      return false;
    }
  }

  #writeSome(bytes: Uint8Array): number {
    try {
      return writeSync(this.#fd, bytes);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      if (error.code === 'EAGAIN') {
        // The pipe is full, and another process that shares it has made it non-blocking.
        waitForPipe();
        return 0;
      }
      this.#isOpen = false;
      if (this.#fd === STANDARD_OUTPUT && error.code !== 'EPIPE' && error.code !== 'EBADF')
        throw badInput(`the standard output cannot be written: ${describeSystemError(error)}`);
      return bytes.length;
    }
  }
}

/** Standard output, and standard error. */
export const out = new Output(STANDARD_OUTPUT);
export const err = new Output(STANDARD_ERROR);

/** Blocks this thread for a moment, before another attempt on a pipe that was full or empty. */
export function waitForPipe(): void {
  // A wait for a cell that nobody changes ends with its timeout.
  const cell = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  Atomics.wait(cell, 0, 0, PIPE_RETRY_DELAY_MS);
}
