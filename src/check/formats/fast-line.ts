import type { EventType } from '../history/event.ts';
import { eventTypes } from '../history/event-table.ts';
import { type Verb, verbNames } from '../history/verb.ts';

/**
 * The text that starts a line, for each event type. A line looks like this:
 * `{"type":"ok","process":0,"operation":"read","key":"x","value":1,"time":5}`
 */
const TYPE_PREFIXES = eventTypes.map((type) => ({ type, text: `{"type":"${type}","process":` }));
const VERB_PREFIXES = verbNames.map((verb) => ({ verb, text: `,"operation":"${verb}"` }));
/** Offsets of the first letter of the type and of the verb in these prefixes. */
const TYPE_OFFSET = '{"type":"'.length;
const VERB_OFFSET = ',"operation":"'.length;
const KEY_PREFIX = ',"key":"';
const VALUE_PREFIX = ',"value":';
const TIME_PREFIX = ',"time":';
/** Offset of the first letter of the field name in these prefixes. */
const NAME_OFFSET = ',"'.length;
/** Returned in place of an offset if the line is not in the expected format. */
export const NO_MATCH = -1;

const LETTER_K = 107;
const LETTER_V = 118;
const QUOTE = 34;
const BACKSLASH = 92;
const CLOSE_BRACE = 125;
const LINE_FEED = 10;
const SPACE = 32;
const DIGIT_0 = 48;
const DIGIT_9 = 57;
/** Integers with at most this many digits are exact in a double. */
const MAX_DIGITS = 15;

/**
 * The `JsonReader`'s fast path for lines exactly as `formatHistoryEvent` writes them, with values that are
 * small non-negative integers, `null`, or strings without escapes. Any other line falls back to `JSON.parse`.
 * To avoid allocating an object per line, results are left in this parser's public fields. Each `scan` method
 * returns the offset after the text it consumed, or `NO_MATCH`.
 */
export class FastLineParser {
  type: EventType = 'invoke';
  verb: Verb = 'read';
  process = 0;
  key: string | undefined;
  /** Undefined if the line has no value. */
  value: string | number | null | undefined;
  /** NaN if the line has no time. */
  time = Number.NaN;
  /** The value parsed by the last `#scanNumber` call. */
  #number = 0;

  /** Parses the line at `start`, including its newline, into the fields. */
  scan(text: string, start: number): number {
    let position = this.#scanType(text, start);
    if (position === NO_MATCH) return NO_MATCH;
    position = this.#scanNumber(text, position);
    if (position === NO_MATCH) return NO_MATCH;
    this.process = this.#number;
    position = this.#scanVerb(text, position);
    if (position === NO_MATCH) return NO_MATCH;
    position = this.#scanKey(text, position);
    if (position === NO_MATCH) return NO_MATCH;
    position = this.#scanValueAndTime(text, position);
    if (position === NO_MATCH || text.charCodeAt(position) !== CLOSE_BRACE) return NO_MATCH;
    return text.charCodeAt(position + 1) === LINE_FEED ? position + 2 : NO_MATCH;
  }

  #scanType(text: string, start: number): number {
    // Checking one character first is faster than calling `startsWith` for every candidate.
    for (const prefix of TYPE_PREFIXES) {
      if (text.charCodeAt(start + TYPE_OFFSET) !== prefix.text.charCodeAt(TYPE_OFFSET)) continue;
      if (!text.startsWith(prefix.text, start)) continue;
      this.type = prefix.type;
      return start + prefix.text.length;
    }
    return NO_MATCH;
  }

  #scanVerb(text: string, start: number): number {
    for (const prefix of VERB_PREFIXES) {
      if (text.charCodeAt(start + VERB_OFFSET) !== prefix.text.charCodeAt(VERB_OFFSET)) continue;
      if (!text.startsWith(prefix.text, start)) continue;
      this.verb = prefix.verb;
      return start + prefix.text.length;
    }
    return NO_MATCH;
  }

  #scanNumber(text: string, start: number): number {
    let number = 0;
    let position = start;
    for (
      let code = text.charCodeAt(position);
      code >= DIGIT_0 && code <= DIGIT_9;
      code = text.charCodeAt(++position)
    )
      number = number * 10 + code - DIGIT_0;
    const digitCount = position - start;
    const hasLeadingZero = digitCount > 1 && text.charCodeAt(start) === DIGIT_0;
    if (digitCount === 0 || digitCount > MAX_DIGITS || hasLeadingZero) return NO_MATCH;
    this.#number = number;
    return position;
  }

  /** The key is optional, so a line without one is not a mismatch. */
  #scanKey(text: string, start: number): number {
    this.key = undefined;
    if (text.charCodeAt(start + NAME_OFFSET) !== LETTER_K || !text.startsWith(KEY_PREFIX, start))
      return start;
    const keyStart = start + KEY_PREFIX.length;
    const end = findClosingQuote(text, keyStart);
    if (end === NO_MATCH) return NO_MATCH;
    this.key = text.slice(keyStart, end);
    return end + 1;
  }

  /** Both fields are optional. */
  #scanValueAndTime(text: string, start: number): number {
    this.value = undefined;
    this.time = Number.NaN;
    let position = start;
    if (text.charCodeAt(position + NAME_OFFSET) === LETTER_V && text.startsWith(VALUE_PREFIX, position)) {
      position = this.#scanScalar(text, position + VALUE_PREFIX.length);
      if (position === NO_MATCH) return NO_MATCH;
    }
    if (text.charCodeAt(position) === CLOSE_BRACE || !text.startsWith(TIME_PREFIX, position)) return position;
    position = this.#scanNumber(text, position + TIME_PREFIX.length);
    this.time = this.#number;
    return position;
  }

  #scanScalar(text: string, start: number): number {
    if (text.charCodeAt(start) === QUOTE) {
      const end = findClosingQuote(text, start + 1);
      if (end === NO_MATCH) return NO_MATCH;
      this.value = text.slice(start + 1, end);
      return end + 1;
    }
    if (text.startsWith('null', start)) {
      this.value = null;
      return start + 'null'.length;
    }
    const end = this.#scanNumber(text, start);
    this.value = this.#number;
    return end;
  }
}

/** Returns the offset of the next quote, unless an escape or a control character comes first. */
function findClosingQuote(text: string, from: number): number {
  for (let position = from; position < text.length; position++) {
    const code = text.charCodeAt(position);
    if (code === QUOTE) return position;
    if (code === BACKSLASH || code < SPACE) return NO_MATCH;
  }
  return NO_MATCH;
}
