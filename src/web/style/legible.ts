import { sanitize } from '../../sim/trace/format/name.ts';

/** The Unicode blocks of right-to-left scripts. Source: DerivedBidiClass.txt. */
const RIGHT_TO_LEFT =
  '[\\u0590-\\u08ff\\ufb1d-\\ufdff\\ufe70-\\ufefc\\u{10800}-\\u{10fff}\\u{1e800}-\\u{1efff}]';
const RIGHT_TO_LEFT_WORDS = new RegExp(`${RIGHT_TO_LEFT}+(?: ${RIGHT_TO_LEFT}+)*`, 'gu');
const START_ISOLATE = '\u2067';
const END_ISOLATE = '\u2069';

/**
 * Sanitizes user-supplied text, such as keys and values, so that it cannot reorder the text around it.
 * Control characters become a visible mark, and right-to-left words are wrapped in bidi isolates (UAX #9,
 * section 2.4).
 */
export function makeLegible(text: string): string {
  return sanitize(text).replace(RIGHT_TO_LEFT_WORDS, (words) => START_ISOLATE + words + END_ISOLATE);
}
