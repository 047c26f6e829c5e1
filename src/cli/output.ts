import { fstatSync, statSync, writeSync } from 'node:fs';
import { escapeDirection } from '../base/lib/terminal-codes.ts';
import { maskOutput, toOneLine } from '../base/os/secrets.ts';
import { describeSystemError, isSystemError } from '../base/os/system-error.ts';
import { badInput } from '../base/os/user-error.ts';
import { waitForPipe } from '../base/os/wait-for-pipe.ts';

const STDOUT_FD = 1;
const STDERR_FD = 2;

/** Moves the terminal cursor to the start of the line, and erases the line. */
const ERASE_LINE = '\r\u001b[K';
const LINE_UP = '\u001b[A';
/** A line that the terminal has wrapped could not be counted and erased. */
const [WRAP_OFF, WRAP_ON] = ['\u001b[?7l', '\u001b[?7h'];

/**
 * A synchronous writer for stdout or stderr. Once the reader closes the stream, as `| head` does, further
 * output is dropped and the command exits normally. Other write errors throw on stdout, and are ignored on
 * stderr.
 */
class Output {
  readonly #fd: number;
  #isOpen = true;
  /** The number of lines of progress that the terminal shows. */
  #progressLines = 0;

  constructor(fd: number) {
    this.#fd = fd;
  }

  line(text = ''): void {
    this.write(`${text}\n`);
  }

  /** Each entry is one line, whatever the values in it contain. */
  lines(lines: Iterable<string>): void {
    for (const line of lines) this.line(toOneLine(line));
  }

  /** Replaces the lines of progress. Does nothing unless the stream is a terminal. */
  showProgress(text: string): void {
    if (this.#progressLines === 0 && !this.isTerminal) return;
    const lineCount = text.split('\n').length;
    this.write(this.#eraser + (lineCount > 1 ? WRAP_OFF + text + WRAP_ON : text));
    this.#progressLines = lineCount;
  }

  /** Call this before anything else is printed. */
  clearProgress(): void {
    if (this.#progressLines > 0) this.write(this.#eraser);
    this.#progressLines = 0;
  }

  get #eraser(): string {
    return ERASE_LINE + (LINE_UP + ERASE_LINE).repeat(Math.max(0, this.#progressLines - 1));
  }

  json(value: unknown): void {
    this.line(JSON.stringify(value, undefined, 2));
  }

  /** Masks secrets, and escapes the characters that change the direction of text. */
  write(text: string): void {
    this.writeVerbatim(escapeDirection(maskOutput(text)));
  }

  /** For data that must arrive unchanged. */
  writeVerbatim(text: string): void {
    let unwrittenBytes = Buffer.from(text, 'utf8');
    while (this.#isOpen && unwrittenBytes.length > 0)
      unwrittenBytes = unwrittenBytes.subarray(this.#writeSome(unwrittenBytes));
  }

  /** False once the reader has closed the stream, so that a long-running command can stop. */
  get isOpen(): boolean {
    return this.#isOpen;
  }

  /**
   * Whether the stream is a terminal, approximated as a character device other than /dev/null. This avoids
   * `isatty`, because loading `node:tty` slows startup.
   */
  get isTerminal(): boolean {
    try {
      const device = fstatSync(this.#fd);
      return device.isCharacterDevice() && device.rdev !== statSync('/dev/null').rdev;
    } catch {
      return false;
    }
  }

  /** Makes one write attempt, and returns the number of bytes consumed. */
  #writeSome(bytes: Uint8Array): number {
    try {
      return writeSync(this.#fd, bytes);
    } catch (error) {
      if (!isSystemError(error)) throw error;
      if (error.code === 'EAGAIN') {
        // The pipe is full, and another process sharing it has made it non-blocking.
        waitForPipe();
        return 0;
      }
      this.#isOpen = false;
      // EPIPE and EBADF mean that the stream was closed, which is not an error.
      if (this.#fd === STDOUT_FD && error.code !== 'EPIPE' && error.code !== 'EBADF')
        throw badInput(`the standard output cannot be written: ${describeSystemError(error)}`);
      return bytes.length;
    }
  }
}

export const out = new Output(STDOUT_FD);
export const err = new Output(STDERR_FD);

/** Prints one line of a warning. */
export function warn(line: string): void {
  err.line(line);
}
