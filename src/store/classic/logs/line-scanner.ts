// Character codes.
const ZERO = 48;
const NINE = 57;
const DOT = 46;
const COLON = 58;
const SPACE = 32;
const TAB = 9;

/** Returned by `readNumber` and `readNode` if the text does not match. */
export const NO_MATCH = -1;

/**
 * A cursor for parsing one line of a classic log from left to right. It works on character codes within the
 * larger text and is reused for every line, because logs can have millions of lines.
 */
export class LineScanner {
  #text = '';
  #position = 0;
  #end = 0;

  /** Points the scanner at the line from `start` up to, but excluding, `end`. */
  begin(text: string, start: number, end: number): void {
    this.#text = text;
    this.#position = start;
    this.#end = end;
  }

  get atEnd(): boolean {
    return this.#position >= this.#end;
  }

  /** Skips spaces and tabs. */
  skipBlanks(): void {
    for (; this.#position < this.#end; this.#position += 1) {
      const code = this.#text.charCodeAt(this.#position);
      if (code !== SPACE && code !== TAB) return;
    }
  }

  /** Skips `literal` and returns true if it comes next. Otherwise returns false without moving. */
  skipText(literal: string): boolean {
    const endPosition = this.#position + literal.length;
    if (endPosition > this.#end || !this.#text.startsWith(literal, this.#position)) return false;
    this.#position = endPosition;
    return true;
  }

  /** Reads an unsigned decimal integer, or returns `NO_MATCH`. */
  readNumber(): number {
    const start = this.#position;
    let value = 0;
    while (this.#position < this.#end) {
      const code = this.#text.charCodeAt(this.#position);
      if (code < ZERO || code > NINE) break;
      value = value * 10 + code - ZERO;
      this.#position += 1;
    }
    return this.#position === start ? NO_MATCH : value;
  }

  /**
   * Reads an address such as `7.0.0.0:0` and returns its node ID, or `NO_MATCH`. Node 300 may be written as
   * `300.0.0.0:0`, as Orrery does, or in little-endian bytes as `44.1.0.0:0`, as the original course program
   * does.
   */
  readNode(): number {
    let value = 0;
    let weight = 1;
    for (let byteIndex = 0; byteIndex < 4; byteIndex += 1) {
      const part = this.readNumber();
      if (part === NO_MATCH || !this.#skipChar(byteIndex === 3 ? COLON : DOT)) return NO_MATCH;
      value += part * weight;
      weight *= 256;
    }
    // The port must be 0, and node IDs start at 1.
    return this.readNumber() === 0 && value > 0 ? value : NO_MATCH;
  }

  /** Returns the text before the next `delimiter` and moves past it, or returns undefined without moving. */
  readUntil(delimiter: string): string | undefined {
    const firstCharCode = delimiter.charCodeAt(0);
    const lastPosition = this.#end - delimiter.length;
    const text = this.#text;
    // Not `indexOf`, which would search on beyond this line, through the rest of the log.
    for (let delimiterPosition = this.#position; delimiterPosition <= lastPosition; delimiterPosition += 1) {
      if (
        text.charCodeAt(delimiterPosition) !== firstCharCode ||
        !text.startsWith(delimiter, delimiterPosition)
      )
        continue;
      const prefix = text.slice(this.#position, delimiterPosition);
      this.#position = delimiterPosition + delimiter.length;
      return prefix;
    }
    return undefined;
  }

  /** Returns the rest of the line. */
  readRest(): string {
    return this.#text.slice(this.#position, this.#end);
  }

  #skipChar(code: number): boolean {
    if (this.#position >= this.#end || this.#text.charCodeAt(this.#position) !== code) return false;
    this.#position += 1;
    return true;
  }
}
