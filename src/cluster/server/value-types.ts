import * as v from 'valibot';

/** The type of a node's setting: a valibot schema that parses the value, and a description for users. */
export interface ValueType<Schema> {
  /** Describes the allowed values in error messages, such as `1 to 7`. */
  readonly allowed: string;
  readonly schema: Schema;
  /** The allowed values, if the setting is an enumeration. */
  readonly choices?: readonly string[];
}

/** An integer from `min` to `max`. Also accepts a string, as flags and environment variables give. */
export const integerType = (min: number, max: number) => ({
  allowed: `${min} to ${max}`,
  schema: v.pipe(
    v.union([v.number(), v.pipe(v.string(), v.regex(/^\d+$/), v.transform(Number))]),
    v.number(),
    v.integer(),
    v.minValue(min),
    v.maxValue(max),
  ),
});

/** One of a fixed list of strings. */
export const enumType = <const Choices extends readonly string[]>(choices: Choices) => ({
  allowed: choices.join(', '),
  schema: v.picklist(choices),
  choices,
});

/** A string that matches `pattern`; by default, any nonempty string. */
export const textType = (allowed: string, pattern = /./s) => ({
  allowed,
  schema: v.pipe(v.string(), v.regex(pattern)),
});

export const FILE_TYPE = textType('a file');

export const BOOLEAN_TYPE = {
  allowed: 'true, false',
  schema: v.union([
    v.boolean(),
    v.pipe(
      v.picklist(['true', 'false']),
      v.transform((text) => text === 'true'),
    ),
  ]),
};
