/** Schemas for the scalar values in scenario files: numbers, times, ratios, strings and keywords. */

import { parseIsoTime } from '../../base/lib/calendar.ts';
import { joinWithOr } from '../../base/lib/words.ts';
import type { Level } from '../../base/model/operation.ts';
import { ALLOWED_SHARES, parseRate, parseShare } from './exact-ratio.ts';
import { type Hints, scalar } from './schema-builders.ts';

const MAX_TICK = 100_000_000;
const MAX_ACT_NUMBER = 2_000_000_000;

/**
 * An integer from `min` to `max`.
 * @param unit what the number counts, for help and error messages
 */
export function integer(min: number, max: number, unit?: 'ticks', advise?: Hints['advise']) {
  const allowed = describeInteger(min, max, unit);
  return scalar<number>(
    (input) =>
      typeof input === 'number' && Number.isInteger(input) && input >= min && input <= max
        ? input
        : undefined,
    { allowed, unit, advise, json: { type: 'integer', minimum: min, maximum: max } },
  );
}

/** For a field that takes a number or a range. `--set` writes a range as `1..10`. */
export function adviseOnRange(input: unknown): string | undefined {
  const [, min, max] = (typeof input === 'string' && /^(\d+) ?(?:\.{2,3}|-|to) ?(\d+)$/.exec(input)) || [];
  return min && `write { min: ${min}, max: ${max} }`;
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

/**
 * The tracer cuts deadlines off in 2069, and `tester/race/check` takes numbers for timestamps only from 2017 to 2065.
 * The limits leave room for the run and its clock faults.
 */
export const date = scalar<string>(
  (input) =>
    typeof input === 'string' && input >= '2018' && input < '2061' && parseIsoTime(input) > 0
      ? input
      : undefined,
  {
    allowed: 'a day or time in the years 2018 to 2060, such as 2026-06-01 or 2026-06-01T12:30:00Z',
    json: { type: 'string' },
  },
);

/** The ID of an act (a scheduled step), a network fault or a request. */
export const actNumber = integer(0, MAX_ACT_NUMBER);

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
  allowed:
    'a speed above 0, such as 11/10 or 1.1: fractions of numbers up to a million, decimals below 100 with up to four places',
  json: {
    anyOf: [
      { type: 'number', exclusiveMinimum: 0 },
      { type: 'string', pattern: '^[0-9./]+$' },
    ],
  },
});

export const boolean = scalar<boolean>((input) => (typeof input === 'boolean' ? input : undefined), {
  allowed: 'true or false',
  words: ['true', 'false'],
  json: { type: 'boolean' },
});

/** Exactly this keyword or boolean. */
export function literal<const T extends string | boolean>(value: T, allowed = String(value)) {
  return scalar<T>((input) => (input === value ? value : undefined), {
    allowed,
    words: [`${value}`],
    json: { const: value },
  });
}

/** A flag that is either `true` or omitted. */
export const trueFlag = literal(true);

/** A string of `min` to `max` characters. Numbers are accepted too, since YAML parses an unquoted `42` as one. */
export function text(min: number, max: number) {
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

/** A string that matches the pattern. */
export function matching(pattern: RegExp, allowed: string) {
  return scalar((input) => (typeof input === 'string' ? pattern.exec(input)?.[0] : undefined), {
    allowed,
    json: { type: 'string', pattern: pattern.source },
  });
}

/** A key in the store. */
export const key = text(1, 1000);

/** Consistency levels of operations. */
export const LEVELS = ['one', 'quorum', 'linearizable', 'cas'] as const satisfies readonly Level[];
export const consistencyLevel = oneOf(LEVELS);

/** One of the given keywords. */
export function oneOf<const W extends string>(words: readonly W[], allowed = joinWithOr(words)) {
  return scalar<W>((input) => words.find((word) => word === input), {
    allowed,
    words,
    json: { enum: words },
  });
}

export const actionName = matching(/^[a-z][\w-]{0,99}$/, 'a name of letters, digits and hyphens');
