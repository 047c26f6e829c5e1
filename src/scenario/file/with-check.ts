/** Adds cross-field checks to valibot schemas, with errors that point at the offending field. */
import * as v from 'valibot';
import type { Schema } from './schema-builders.ts';

/** The `expected` value of issues from `withCheck`. Tells `convertIssue` that `received` holds the problem text. */
export const CUSTOM_PROBLEM = 'custom problem';

/**
 * Callback through which a check reports an error.
 * @param path the offending field, relative to the checked value
 * @param allowed a description of what would be valid
 * @param part whether to point at the field's key or its value (the default)
 */
export type ReportError = (
  path: readonly (string | number)[],
  problem: string,
  allowed: string,
  part?: 'name' | 'value',
) => void;

/** Extends a schema with `check`, which runs on the parsed value once that has the right type. */
export function withCheck<const S extends Schema>(
  schema: S,
  check: (value: v.InferOutput<S>, reportError: ReportError) => void,
): v.SchemaWithPipe<readonly [S, v.RawCheckAction<v.InferOutput<S>>]>;
export function withCheck(schema: Schema, check: (value: unknown, reportError: ReportError) => void) {
  return v.pipe(
    schema,
    v.rawCheck<unknown>(({ dataset, addIssue }) => {
      if (!dataset.typed) return;
      check(dataset.value, (path, problem, allowed, part = 'value') => {
        // valibot wants a path to be nonempty, or else absent.
        const [firstItem, ...otherItems] = path.map((key) => createPathItem(String(key), part));
        const issue = { message: allowed, expected: CUSTOM_PROBLEM, received: problem };
        addIssue(firstItem === undefined ? issue : { ...issue, path: [firstItem, ...otherItems] });
      });
    }),
  );
}

function createPathItem(key: string, part: 'name' | 'value'): v.ObjectPathItem {
  return { type: 'object', origin: part === 'name' ? 'key' : 'value', input: {}, key, value: undefined };
}

/** Returns a check that exactly one of the named fields is present. */
export function requireOne(names: readonly string[]) {
  return (values: object, reportError: ReportError): void => {
    const givenNames = names.filter((name) => name in values);
    const allowed = `exactly one of ${names.join(', ')}`;
    if (givenNames.length === 0) reportError([], 'none of these fields is given', allowed);
    const secondName = givenNames[1];
    if (secondName !== undefined)
      reportError([secondName], `${givenNames.join(' and ')} exclude each other`, allowed);
  };
}
