import type { Json } from '../../lib/json.ts';
import { canonicalText } from '../../lib/json.ts';
import { characters, escapes, isDelimiter, toScalar } from './edn-tokens.ts';

/** The text ends within a value. */
export class UnfinishedError extends Error {
  override readonly name = 'UnfinishedError';
}

/** The text at the cursor is not valid EDN. */
export class EdnError extends Error {
  override readonly name = 'EdnError';
}

/** Codes of the characters that the syntax uses. */
const TAB = 9;
const CARRIAGE_RETURN = 13;
const BLANK = 32;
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

/** Maximum nesting depth, well below the point of a stack overflow. */
const MAX_DEPTH = 200;

/**
 * Parses values of EDN (github.com/edn-format/edn) as JSON: keywords and symbols as strings without their
 * colon; vectors, lists and sets as lists; integers beyond 2^53 as strings; and a tagged value as the value.
 */
export class EdnCursor {
  readonly #text: string;
  /** The position of the next character. */
  position: number;

  constructor(text: string, position: number) {
    this.#text = text;
    this.position = position;
  }

  /** The code of the current character. */
  code(): number {
    return this.#text.charCodeAt(this.position);
  }

  isAt(text: string): boolean {
    return this.#text.startsWith(text, this.position);
  }

  /** Skips a text if it is at the cursor. */
  skipText(text: string): boolean {
    if (!this.#text.startsWith(text, this.position)) return false;
    this.position += text.length;
    return true;
  }

  /** Parses the value at the cursor, or after blanks. @throws UnfinishedError, EdnError */
  read(depth = 0): Json {
    this.skipBlanks();
    const text = this.#text;
    const firstCode = text.charCodeAt(this.position);
    if (depth > MAX_DEPTH) throw new EdnError(`values are nested more than ${MAX_DEPTH} deep`);
    switch (firstCode) {
      case QUOTE:
        return this.#readText();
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
        return this.#readWhole() ?? toScalar(this.#readToken());
    }
  }

  /** Skips blanks, commas, comments and discarded values. @throws UnfinishedError at the end of the text */
  skipBlanks(): void {
    const text = this.#text;
    for (; ; this.position++) {
      const code = text.charCodeAt(this.position);
      if (code === BLANK || code === COMMA || (code >= TAB && code <= CARRIAGE_RETURN)) continue;
      if (code === SEMICOLON) {
        this.position = text.indexOf('\n', this.position);
        if (this.position < 0) this.#fail();
        continue;
      }
      // A discarded value: `#_ value`.
      if (code === HASH && text.charCodeAt(this.position + 1) === UNDERSCORE) {
        this.position += 2;
        this.read();
        // Compensate for the loop's increment, since `read` has already moved past the value.
        this.position--;
        continue;
      }
      if (this.position >= text.length) this.#fail();
      return;
    }
  }

  #fail(): never {
    this.position = this.#text.length;
    throw new UnfinishedError('the text ends within a value');
  }

  #readList(close: number, depth: number): readonly Json[] {
    const list: Json[] = [];
    this.position++;
    for (this.skipBlanks(); this.#text.charCodeAt(this.position) !== close; this.skipBlanks())
      list.push(this.read(depth + 1));
    this.position++;
    return list;
  }

  #readMap(depth: number): { readonly [name: string]: Json } {
    const map: { [name: string]: Json } = {};
    this.position++;
    for (this.skipBlanks(); this.#text.charCodeAt(this.position) !== CLOSE_BRACE; this.skipBlanks()) {
      const name = this.read(depth + 1);
      const value = this.read(depth + 1);
      const member = typeof name === 'string' ? name : canonicalText(name);
      // Assigning this name would set the prototype.
      if (member === '__proto__') Object.defineProperty(map, member, { value, enumerable: true });
      else map[member] = value;
    }
    this.position++;
    return map;
  }

  /**
   * `#{…}` is a set, `##Inf` a number, `#tag value` the value; `#<…>` and `#'name` are how Clojure prints
   * values that EDN does not have.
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

  /** Skips a value such as `#<Object@1f2>`, up to the bracket that matches the first one. @returns its text */
  #readUnreadable(): string {
    const text = this.#text;
    const from = this.position;
    let depth = 0;
    do {
      const code = text.charCodeAt(this.position++);
      if (code === LESS_THAN) depth++;
      else if (code === GREATER_THAN) depth--;
      if (this.position > text.length) this.#fail();
    } while (depth > 0);
    return text.slice(from, this.position);
  }

  #readText(): string {
    const text = this.#text;
    const from = this.position + 1;
    let end = from;
    for (let c = text.charCodeAt(end); c !== QUOTE; c = text.charCodeAt(++end)) {
      if (c === BACKSLASH) return this.#readEscaped(from);
      if (end >= text.length) this.#fail();
    }
    this.position = end + 1;
    return text.slice(from, end);
  }

  #readEscaped(from: number): string {
    const text = this.#text;
    let unescaped = '';
    let copiedUntil = from;
    for (let end = from; end < text.length; end++) {
      const code = text.charCodeAt(end);
      if (code === QUOTE) {
        this.position = end + 1;
        return unescaped + text.slice(copiedUntil, end);
      }
      if (code !== BACKSLASH) continue;
      unescaped += text.slice(copiedUntil, end);
      const letter = text[++end] ?? '';
      if (letter === 'u') {
        // Four hexadecimal digits follow.
        unescaped += String.fromCharCode(Number.parseInt(text.slice(end + 1, end + 5), 16));
        end += 4;
      } else unescaped += escapes.get(letter) ?? letter;
      copiedUntil = end + 1;
    }
    return this.#fail();
  }

  /** Parses an integer of up to 15 digits, the most frequent value. Undefined for any other value. */
  #readWhole(): number | undefined {
    const text = this.#text;
    let number = 0;
    let end = this.position;
    for (let c = text.charCodeAt(end); c >= DIGIT_0 && c <= DIGIT_9; c = text.charCodeAt(++end))
      number = number * 10 + c - DIGIT_0;
    if (
      end === this.position ||
      end - this.position > 15 ||
      end === text.length ||
      !isDelimiter(text.charCodeAt(end))
    )
      return undefined;
    this.position = end;
    return number;
  }

  #readCharacter(): string {
    this.position++;
    const firstLetter = this.#text[this.position] ?? this.#fail();
    this.position++;
    const rest = this.#readToken();
    if (rest === '') return firstLetter;
    const name = firstLetter + rest;
    // `\newline`, or `\u0041`
    return characters.get(name) ?? String.fromCharCode(Number.parseInt(rest, 16));
  }

  /**
   * Reads up to a delimiter. The delimiter is required, because otherwise the token might continue in the next
   * chunk.
   */
  #readToken(): string {
    const text = this.#text;
    const from = this.position;
    let end = from;
    while (end < text.length && !isDelimiter(text.charCodeAt(end))) end++;
    if (end === text.length) this.#fail();
    this.position = end;
    return text.slice(from, end);
  }
}
