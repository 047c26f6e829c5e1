/** A half-open range of line numbers, counted from 1: `from` is included and `before` is not. */
export interface LineRange {
  readonly firstLine: number;
  readonly endLine: number;
}

/** Filters a text, streamed in any chunks, down to a range of lines. Used to grade one run of a log. */
export class LineRangeFilter {
  readonly #from: number;
  readonly #before: number;
  /** The number of the line in which the next chunk starts. */
  #currentLine = 1;

  constructor({ firstLine, endLine }: LineRange) {
    this.#from = firstLine;
    this.#before = endLine;
  }

  /** Consumes the next chunk and returns the part of it that lies within the range, which may be empty. */
  filter(chunk: string): string {
    let start = this.#currentLine >= this.#from ? 0 : chunk.length;
    let end = this.#currentLine >= this.#before ? 0 : chunk.length;
    for (let lineEnd = chunk.indexOf('\n'); lineEnd >= 0; lineEnd = chunk.indexOf('\n', lineEnd + 1)) {
      this.#currentLine += 1;
      if (this.#currentLine === this.#from) start = lineEnd + 1;
      if (this.#currentLine === this.#before) end = lineEnd + 1;
    }
    return chunk.slice(start, end);
  }
}
