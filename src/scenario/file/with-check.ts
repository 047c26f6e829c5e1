/** Checks that compare several fields of a scenario file, with errors that point to the field at fault. */
import * as v from 'valibot';
import type { Schema } from './schema-builders.ts';

/** Marks an issue that contains its problem as a text; see `withCheck`. */
export const CUSTOM_PROBLEM = 'custom problem';

/** Reports an error at a path below the checked value, at the value or its name, with what is allowed. */
export type ReportMistake = (
  path: readonly (string | number)[],
  problem: string,
  allowed: string,
  part?: 'name' | 'value',
) => void;

/** A schema with a check that involves several of its values. */
export function withCheck<const S extends Schema>(
  schema: S,
  check: (value: v.InferOutput<S>, reportMistake: ReportMistake) => void,
): v.SchemaWithPipe<readonly [S, v.RawCheckAction<v.InferOutput<S>>]>;
export function withCheck(schema: Schema, check: (value: unknown, reportMistake: ReportMistake) => void) {
  return v.pipe(
    schema,
    v.rawCheck<unknown>(({ dataset, addIssue }) => {
      if (!dataset.typed) return;
      check(dataset.value, (path, problem, allowed, part = 'value') => {
        const [first, ...others] = path.map((key) => createPathItem(String(key), part));
        const issue = { message: allowed, expected: CUSTOM_PROBLEM, received: problem };
        addIssue(first === undefined ? issue : { ...issue, path: [first, ...others] });
      });
    }),
  );
}

function createPathItem(key: string, part: 'name' | 'value'): v.ObjectPathItem {
  return { type: 'object', origin: part === 'name' ? 'key' : 'value', input: {}, key, value: undefined };
}

/** A check that exactly one of these names is present. */
export function requireOne(names: readonly string[]) {
  return (values: object, reportMistake: ReportMistake): void => {
    const givenNames = names.filter((name) => name in values);
    const allowed = `exactly one of ${names.join(', ')}`;
    if (givenNames.length === 0) reportMistake([], 'none of these fields is given', allowed);
    const second = givenNames[1];
    if (second !== undefined) reportMistake([second], `${givenNames.join(' and ')} at once`, allowed);
  };
}
