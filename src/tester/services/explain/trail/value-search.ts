/** Searches streams and files for a value or an element. */

/** Where a value lies in a stream or a file. */
export interface Match {
  readonly start: number;
  readonly end: number;
}

/**
 * Returns the pattern of an element of a set, queue or list. That is a small number, so it counts only shortly after its
 * key. Between them may be a length as Redis writes it, some text without digits, and earlier elements.
 */
export function createElementPattern(key: string, element: string): RegExp {
  const gap = String.raw`(?:\r\n\$\d+\r\n[^\d$\n]{0,2}|[^\d$\n]{1,24})(?:\d+"?, ?"?)*`;
  return new RegExp(String.raw`${key.replaceAll('.', '\\.')}(?!\.?\d)${gap}${element}(?!\.?\d)`, 'g');
}

/** No form of a value is longer. */
const MAX_FORM_LENGTH = 64;

/** Searches the pieces of one stream or file, also across the border of two that follow each other. */
export class PieceSearch {
  readonly #pattern: RegExp;
  #tail = '';
  #end = 0;

  constructor(pattern: RegExp) {
    this.#pattern = pattern;
  }

  /** Returns the first match that ends in this piece. By default the piece follows the last one. */
  add(bytes: string, offset = this.#end): Match | undefined {
    const tail = offset === this.#end ? this.#tail : '';
    const text = tail + bytes;
    this.#tail = text.slice(-MAX_FORM_LENGTH);
    this.#end = offset + bytes.length;
    for (const { index, 0: form } of text.matchAll(this.#pattern)) {
      const start = offset - tail.length + index;
      if (start + form.length > offset) return { start, end: start + form.length };
    }
    return undefined;
  }
}
