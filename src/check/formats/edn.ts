import { canonicalJson, type Json } from '../../base/lib/json.ts';
import { LIMITS } from '../../base/lib/limits.ts';
import { isDelimiter, NAMED_CHARACTERS, STRING_ESCAPES, toScalar } from './edn-tokens.ts';

/** Thrown when the text ends in the middle of a value. Streaming callers retry once they have more text. */
export class UnfinishedError extends Error {
  override readonly name = 'UnfinishedError';
}

/** Thrown when the text at the cursor is not valid EDN. */
export class EdnError extends Error {
  override readonly name = 'EdnError';
}

// Character codes.
const SPACE = 32;
const QUOTE = 34;
const HASH = 35;
const OPEN_PARENTHESIS = 40;
const CLOSE_PARENTHESIS = 41;
const COMMA = 44;
const DIGIT_0 = 48;
const DIGIT_9 = 57;
const COLON = 58;
const SEMICOLON = 59;
const LESS_THAN = 60;
const GREATER_THAN = 62;
const OPEN_BRACKET = 91;
const BACKSLASH = 92;
const CLOSE_BRACKET = 93;
const UNDERSCORE = 95;
const OPEN_BRACE = 123;
const CLOSE_BRACE = 125;

const RECORD_BOUNDARY = /\}[\s,]*(?:#[\w.]+)?\{\s*:/;
/** Integers with at most this many digits are exact in a double. */
const MAX_DIGITS = 15;

/**
 * A recursive-descent parser for EDN (github.com/edn-format/edn), the Clojure notation in which Jepsen writes
 * histories. Produces JSON values: keywords (without the colon) and symbols become strings, all collections
 * except maps become arrays, integers too large for a double become strings, and tags are dropped.
 */
export class EdnCursor {
  readonly #text: string;
  /** The offset of the next character to read. */
  position: number;
  /** The last string that seems to reach from one record into the next, as it does after a stray quote. */
  swallowed: string | undefined;

  constructor(text: string, position: number) {
    this.#text = text;
    this.position = position;
  }

  /** Returns the character code at the cursor. */
  code(): number {
    return this.#text.charCodeAt(this.position);
  }

  /** Advances past `text` if it is at the cursor. Returns whether it was. */
  skipText(text: string): boolean {
    if (!this.#text.startsWith(text, this.position)) return false;
    this.position += text.length;
    return true;
  }

  /** Skips whitespace and parses the next value. Throws `UnfinishedError` or `EdnError`. */
  read(depth = 0): Json {
    if (depth > LIMITS.depth) throw new EdnError(`values are nested more than ${LIMITS.depth} deep`);
    this.skipBlanks(depth);
    const text = this.#text;
    const firstCode = text.charCodeAt(this.position);
    switch (firstCode) {
      case QUOTE: {
        const string = this.#readString();
        if (RECORD_BOUNDARY.test(string)) this.swallowed = string;
        return string;
      }
      case OPEN_BRACKET:
        return this.#readList(CLOSE_BRACKET, depth);
      case OPEN_PARENTHESIS:
        return this.#readList(CLOSE_PARENTHESIS, depth);
      case OPEN_BRACE:
        return this.#readMap(depth);
      case HASH:
        return this.#readTagged(depth);
      case BACKSLASH:
        return this.#readCharacter();
      case COLON:
        this.position++;
        return this.#readToken();
      case CLOSE_PARENTHESIS:
      case CLOSE_BRACKET:
      case CLOSE_BRACE:
        throw new EdnError(`unexpected ${text[this.position]}`);
      default:
        return this.#tryReadSmallInteger() ?? toScalar(this.#readToken());
    }
  }

  /** Skips whitespace, commas, comments and discarded values. Throws `UnfinishedError` at the end. */
  skipBlanks(depth = 0): void {
    const text = this.#text;
    for (; ; this.position++) {
      const code = text.charCodeAt(this.position);
      // Every control character ends a token, so none may begin one.
      if (code <= SPACE || code === COMMA) continue;
      if (code === SEMICOLON) {
        this.position = text.indexOf('\n', this.position);
        if (this.position < 0) this.#throwUnfinished();
        continue;
      }
      // A discarded value: `#_ value`.
      if (code === HASH && text.charCodeAt(this.position + 1) === UNDERSCORE) {
        this.position += 2;
        this.read(depth + 1);
        // Compensate for the loop's increment, since `read` has already moved past the value.
        this.position--;
        continue;
      }
      if (this.position >= text.length) this.#throwUnfinished();
      return;
    }
  }

  #throwUnfinished(): never {
    this.position = this.#text.length;
    throw new UnfinishedError('the text ends within a value');
  }

  #readList(closingCode: number, depth: number): readonly Json[] {
    const list: Json[] = [];
    this.position++;
    for (this.skipBlanks(depth); this.#text.charCodeAt(this.position) !== closingCode; this.skipBlanks(depth))
      list.push(this.read(depth + 1));
    this.position++;
    return list;
  }

  #readMap(depth: number): { readonly [name: string]: Json } {
    const map: { [name: string]: Json } = {};
    this.position++;
    for (
      this.skipBlanks(depth);
      this.#text.charCodeAt(this.position) !== CLOSE_BRACE;
      this.skipBlanks(depth)
    ) {
      const name = this.read(depth + 1);
      const value = this.read(depth + 1);
      const member = typeof name === 'string' ? name : canonicalJson(name);
      // A plain assignment to `__proto__` would set the prototype.
      if (member === '__proto__') Object.defineProperty(map, member, { value, enumerable: true });
      else map[member] = value;
    }
    this.position++;
    return map;
  }

  /**
   * Parses a form that starts with `#`: a set `#{...}`, a symbolic number such as `##Inf`, or a tagged value
   * `#tag value`. Also accepts `#<...>` and `#'name`, which Clojure prints for values that EDN cannot
   * express.
   */
  #readTagged(depth: number): Json {
    this.position++;
    const nextCode = this.#text.charCodeAt(this.position);
    if (nextCode === OPEN_BRACE) return this.#readList(CLOSE_BRACE, depth);
    if (nextCode === HASH) {
      this.position++;
      return this.#readToken();
    }
    if (nextCode === LESS_THAN) return this.#readUnreadable();
    const tag = this.#readToken();
    return tag.startsWith("'") ? tag.slice(1) : this.read(depth + 1);
  }

  /** Reads an unprintable object such as `#<Object@1f2>`, up to the matching `>`, as a string. */
  #readUnreadable(): string {
    const text = this.#text;
    const start = this.position;
    let depth = 0;
    do {
      const code = text.charCodeAt(this.position++);
      if (code === LESS_THAN) depth++;
      else if (code === GREATER_THAN) depth--;
      if (this.position > text.length) this.#throwUnfinished();
    } while (depth > 0);
    return text.slice(start, this.position);
  }

  #readString(): string {
    const text = this.#text;
    const start = this.position + 1;
    let end = start;
    for (let code = text.charCodeAt(end); code !== QUOTE; code = text.charCodeAt(++end)) {
      if (code === BACKSLASH) return this.#readEscapedString(start);
      if (end >= text.length) this.#throwUnfinished();
    }
    this.position = end + 1;
    return text.slice(start, end);
  }

  /** The slow path of `#readString`, for strings with backslash escapes. */
  #readEscapedString(start: number): string {
    const text = this.#text;
    let unescaped = '';
    let copiedUntil = start;
    for (let index = start; index < text.length; index++) {
      const code = text.charCodeAt(index);
      if (code === QUOTE) {
        this.position = index + 1;
        return unescaped + text.slice(copiedUntil, index);
      }
      if (code !== BACKSLASH) continue;
      unescaped += text.slice(copiedUntil, index);
      const letter = text[++index] ?? '';
      if (letter === 'u') {
        // Four hexadecimal digits follow.
        unescaped += String.fromCharCode(Number.parseInt(text.slice(index + 1, index + 5), 16));
        index += 4;
      } else unescaped += STRING_ESCAPES.get(letter) ?? letter;
      copiedUntil = index + 1;
    }
    return this.#throwUnfinished();
  }

  /** Fast path for the most common value, a small unsigned integer. For anything else, does not move. */
  #tryReadSmallInteger(): number | undefined {
    const text = this.#text;
    let number = 0;
    let end = this.position;
    for (let code = text.charCodeAt(end); code >= DIGIT_0 && code <= DIGIT_9; code = text.charCodeAt(++end))
      number = number * 10 + code - DIGIT_0;
    const digitCount = end - this.position;
    // A digit run at the very end of the text may continue in the next chunk.
    if (digitCount === 0 || digitCount > MAX_DIGITS || end === text.length) return undefined;
    if (!isDelimiter(text.charCodeAt(end))) return undefined;
    this.position = end;
    return number;
  }

  #readCharacter(): string {
    this.position++;
    // The first character may itself be a delimiter, as in `\(`, so it is not read as part of the token.
    const firstLetter = this.#text[this.position] ?? this.#throwUnfinished();
    this.position++;
    const rest = this.#readToken();
    if (rest === '') return firstLetter;
    const name = firstLetter + rest;
    // A named character such as `\newline`, or a code point such as `\u0041`.
    return NAMED_CHARACTERS.get(name) ?? String.fromCharCode(Number.parseInt(rest, 16));
  }

  /** Reads up to the next delimiter. Without one, the token may continue in the next chunk. */
  #readToken(): string {
    const text = this.#text;
    const start = this.position;
    let end = start;
    while (end < text.length && !isDelimiter(text.charCodeAt(end))) end++;
    if (end === text.length) this.#throwUnfinished();
    this.position = end;
    return text.slice(start, end);
  }
}
