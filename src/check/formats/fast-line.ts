import type { EventType } from '../history/event.ts';
import type { Verb } from '../history/verb.ts';
import { verbNames } from '../history/verb.ts';

const typeHeads: readonly { readonly type: EventType; readonly text: string }[] = (
  ['invoke', 'ok', 'fail', 'info'] as const
).map((type) => ({ type, text: `{"type":"${type}","process":` }));

const verbHeads = verbNames.map((verb) => ({ verb, text: `,"operation":"${verb}"` }));
/** Position of the first letter of the type in `{"type":"invoke"`, and of the verb in `,"operation":"read"`. */
const TYPE_INDEX = 9;
const VERB_INDEX = 14;
/** Character codes. The first two are the first letters of `key` and `value`. */
const KEY_LETTER = 107;
const VALUE_LETTER = 118;

const QUOTE = 34;
const BACKSLASH = 92;
const CLOSE = 125;
const LINE_FEED = 10;
const BLANK = 32;
const DIGIT_0 = 48;
const DIGIT_9 = 57;
/** Numbers with up to this many digits are exact, however they are computed. */
const MAX_DIGITS = 15;

/**
 * An allocation-free fast path for lines in exactly the format of `formatHistoryEvent`. Any other line, valid or
 * not, falls back to the JSON parser.
 */
export class FastLineParser {
  type: EventType = 'invoke';
  verb: Verb = 'read';
  process = 0;
  key: string | undefined;
  /** Only integers of up to fifteen digits, `null` and plain strings. */
  value: string | number | null | undefined;
  /** NaN if there is none. */
  time = Number.NaN;
  /** The result of the last `#scanNumber`, which returns a position. */
  #number = 0;

  /**
   * Parses the line at `start` into the fields.
   * @returns the start of the next line, or -1 if the form is different
   */
  scan(text: string, start: number): number {
    let position = this.#scanType(text, start);
    if (position < 0) return -1;
    position = this.#scanNumber(text, position);
    if (position < 0) return -1;
    this.process = this.#number;
    position = this.#scanVerb(text, position);
    if (position < 0) return -1;
    position = this.#scanKey(text, position);
    if (position < 0) return -1;
    position = this.#scanValue(text, position);
    if (position < 0 || text.charCodeAt(position) !== CLOSE || text.charCodeAt(position + 1) !== LINE_FEED)
      return -1;
    return position + 2;
  }

  #scanType(text: string, start: number): number {
    // Comparing the first letter of the type before the whole text is faster.
    for (const head of typeHeads) {
      if (
        text.charCodeAt(start + TYPE_INDEX) !== head.text.charCodeAt(TYPE_INDEX) ||
        !text.startsWith(head.text, start)
      )
        continue;
      this.type = head.type;
      return start + head.text.length;
    }
    return -1;
  }

  #scanVerb(text: string, start: number): number {
    // As above, check the first letter before comparing the whole text.
    for (const head of verbHeads) {
      if (
        text.charCodeAt(start + VERB_INDEX) !== head.text.charCodeAt(VERB_INDEX) ||
        !text.startsWith(head.text, start)
      )
        continue;
      this.verb = head.verb;
      return start + head.text.length;
    }
    return -1;
  }

  #scanNumber(text: string, start: number): number {
    let number = 0;
    let position = start;
    for (let c = text.charCodeAt(position); c >= DIGIT_0 && c <= DIGIT_9; c = text.charCodeAt(++position))
      number = number * 10 + c - DIGIT_0;
    if (
      position === start ||
      position - start > MAX_DIGITS ||
      (position - start > 1 && text.charCodeAt(start) === DIGIT_0)
    )
      return -1;
    this.#number = number;
    return position;
  }

  #scanKey(text: string, start: number): number {
    this.key = undefined;
    if (text.charCodeAt(start + 2) !== KEY_LETTER || !text.startsWith(',"key":"', start)) return start;
    const end = findQuote(text, start + 8);
    if (end < 0) return -1;
    this.key = text.slice(start + 8, end);
    return end + 1;
  }

  /** Also parses the time after the value. */
  #scanValue(text: string, start: number): number {
    this.value = undefined;
    this.time = Number.NaN;
    let position = start;
    if (text.charCodeAt(position + 2) === VALUE_LETTER && text.startsWith(',"value":', position)) {
      position = this.#scanScalar(text, position + 9);
      if (position < 0) return -1;
    }
    if (text.charCodeAt(position) === CLOSE || !text.startsWith(',"time":', position)) return position;
    position = this.#scanNumber(text, position + 8);
    this.time = this.#number;
    return position;
  }

  #scanScalar(text: string, start: number): number {
    if (text.charCodeAt(start) === QUOTE) {
      const end = findQuote(text, start + 1);
      if (end < 0) return -1;
      this.value = text.slice(start + 1, end);
      return end + 1;
    }
    if (text.startsWith('null', start)) {
      this.value = null;
      return start + 4;
    }
    const end = this.#scanNumber(text, start);
    this.value = this.#number;
    return end;
  }
}

/** The position of the next quote; -1 if an escape or a control character precedes it. */
function findQuote(text: string, from: number): number {
  for (let p = from; p < text.length; p++) {
    const code = text.charCodeAt(p);
    if (code === QUOTE) return p;
    if (code === BACKSLASH || code < BLANK) return -1;
  }
  return -1;
}
