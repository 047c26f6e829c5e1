/** Finds a value in bytes whose format is unknown: as it is, in hexadecimal, or in base64. */

const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
/** A numbered value, such as `c1.5`, which is also the beginning of `c1.52` and of `c1.5.1`. */
const NUMBERED_VALUE = /^c\d+(?:\.\d+)+$/;
/** A shorter value could turn up by chance. */
const RANDOM_VALUE = /^[a-z]{12,}$/;

/** Where a value lies in a stream or a file. */
export interface Match {
  readonly start: number;
  readonly end: number;
}

/** Returns the pattern of all forms of a value, or undefined if its bytes could also be those of another. */
export function createPattern(value: string): RegExp | undefined {
  if (NUMBERED_VALUE.test(value)) return new RegExp(`${value.replaceAll('.', '\\.')}(?!\\.?\\d)`, 'g');
  if (!RANDOM_VALUE.test(value)) return undefined;
  const toDigits = (base: number, width: number): string =>
    Array.from(value, (letter) => letter.charCodeAt(0).toString(base).padStart(width, '0')).join('');
  const hex = toDigits(16, 2);
  // Within longer data a value has one of three alignments, and shares a character at each end with its neighbours.
  const base64 = [0, 2, 4].map((skippedBits) =>
    (toDigits(2, 8).slice(skippedBits).match(/.{6}/g) ?? [])
      .map((bits) => BASE64.charAt(Number.parseInt(bits, 2)).replace('+', '[+-]').replace('/', '[/_]'))
      .join(''),
  );
  return new RegExp([value, hex, hex.toUpperCase(), ...base64].join('|'), 'g');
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
