/** Lines `from` … `before` − 1 of a text, counted from 1. */
export interface LineNumbers {
  readonly from: number;
  readonly before: number;
}

/** Extracts some lines of a text that arrives in arbitrary chunks. */
export class LineRange {
  readonly #from: number;
  readonly #before: number;
  /** The line in which the next piece begins, counted from 1. */
  #line = 1;

  constructor({ from, before }: LineNumbers) {
    this.#from = from;
    this.#before = before;
  }

  /** @returns the part of the piece that is in these lines */
  take(piece: string): string {
    let start = this.#line >= this.#from ? 0 : piece.length;
    let end = this.#line >= this.#before ? 0 : piece.length;
    for (let lineEnd = piece.indexOf('\n'); lineEnd >= 0; lineEnd = piece.indexOf('\n', lineEnd + 1)) {
      this.#line += 1;
      if (this.#line === this.#from) start = lineEnd + 1;
      if (this.#line === this.#before) end = lineEnd + 1;
    }
    return piece.slice(start, end);
  }
}
