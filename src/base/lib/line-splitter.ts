import { LIMITS, LimitError } from './limits.ts';

/** Splits streamed text into lines, without their LF or CRLF. It scans each character once. */
export class LineSplitter {
  readonly #onLine: (line: string, lineNumber: number) => void;
  readonly #maxLength: number;
  #lineNumber: number;
  #incomplete = '';

  constructor(
    onLine: (line: string, lineNumber: number) => void,
    firstLineNumber = 1,
    maxLength: number = LIMITS.record,
  ) {
    this.#onLine = onLine;
    this.#lineNumber = firstLineNumber;
    this.#maxLength = maxLength;
  }

  /** The buffered text after the last newline. */
  get rest(): string {
    return this.#incomplete;
  }

  /** @throws LimitError if a line is too long */
  push(chunk: string): void {
    let start = 0;
    for (let end = chunk.indexOf('\n'); end >= 0; end = chunk.indexOf('\n', start)) {
      const line = this.#join(chunk.slice(start, end));
      this.#incomplete = '';
      this.#onLine(line.endsWith('\r') ? line.slice(0, -1) : line, this.#lineNumber++);
      start = end + 1;
    }
    this.#incomplete = this.#join(chunk.slice(start));
  }

  /** Emits the last line if it has no trailing newline. */
  finish(): void {
    if (this.#incomplete !== '') this.push('\n');
  }

  #join(text: string): string {
    if (this.#incomplete.length + text.length > this.#maxLength)
      throw new LimitError(`a line of more than ${this.#maxLength} characters`, this.#lineNumber);
    return this.#incomplete + text;
  }
}
