/** Schemas for the scalar values in scenario files: numbers, times, ratios, strings and keywords. */

import type { Level } from '../../core/operation.ts';
import { either } from '../../lib/words.ts';
import { ALLOWED_SHARES, parseRate, parseShare } from './exact-ratio.ts';
import { scalar } from './schema-builders.ts';

const MAX_TICK = 100_000_000;

/**
 * An integer from `min` to `max`.
 * @param unit what the number counts, for help and error messages
 */
export function integer(min: number, max: number, unit?: 'ticks') {
  const allowed = describeInteger(min, max, unit);
  return scalar<number>(
    (input) =>
      typeof input === 'number' && Number.isInteger(input) && input >= min && input <= max
        ? input
        : undefined,
    { allowed, json: { type: 'integer', minimum: min, maximum: max } },
  );
}

/** Describes the values that `integer` accepts: `a whole number of ticks from 1 to 10`. */
export function describeInteger(min: number, max: number, unit?: 'ticks'): string {
  return `a whole number${unit === undefined ? '' : ` of ${unit}`} from ${min} to ${max}`;
}

/** A point in time, in ticks since the start of the run. */
export const tick = integer(0, MAX_TICK, 'ticks');
/** A duration of at least one tick. */
export const duration = integer(1, MAX_TICK, 'ticks');
/** A duration that may be zero. */
export const durationOrZero = integer(0, MAX_TICK, 'ticks');

/** A fraction from 0 to 1, such as `1%` or `1/3`, parsed exactly. */
export const share = scalar(parseShare, {
  allowed: ALLOWED_SHARES,
  json: {
    anyOf: [
      { type: 'number', minimum: 0, maximum: 1 },
      { type: 'string', pattern: '^[0-9./]+ ?%?$' },
    ],
  },
});

/** The speed of a clock relative to true time, such as `11/10`. */
export const clockRate = scalar(parseRate, {
  allowed: 'how fast it runs, exact and more than 0: 11/10 or 1.1',
  json: {
    anyOf: [
      { type: 'number', exclusiveMinimum: 0 },
      { type: 'string', pattern: '^[0-9./]+$' },
    ],
  },
});

export const boolean = scalar<boolean>((input) => (typeof input === 'boolean' ? input : undefined), {
  allowed: 'true or false',
  json: { type: 'boolean' },
});

/** A flag that is either `true` or omitted. */
export const trueOnly = scalar<true>((input) => (input === true ? true : undefined), {
  allowed: 'true',
  json: { const: true },
});

/** A string of `min` to `max` characters. Numbers are accepted too, since YAML parses an unquoted `42` as one. */
export function text(max: number, min = 0) {
  return scalar<string>(
    (input) => {
      const inputText = typeof input === 'number' ? String(input) : input;
      return typeof inputText === 'string' && inputText.length >= min && inputText.length <= max
        ? inputText
        : undefined;
    },
    {
      allowed: `a text of ${min === 0 ? 'at most' : `${min} to`} ${max} characters`,
      json: { type: ['string', 'number'], maxLength: max, ...(min === 0 ? {} : { minLength: min }) },
    },
  );
}

/** A key in the store. */
export const key = text(1000, 1);

/** Consistency levels of operations. */
export const LEVELS = ['one', 'quorum', 'linearizable', 'cas'] as const satisfies readonly Level[];

/** One of the given keywords. */
export function oneOf<const W extends string>(words: readonly W[]) {
  return scalar<W>((input) => words.find((word) => word === input), {
    allowed: either(words),
    json: { enum: words },
  });
}
