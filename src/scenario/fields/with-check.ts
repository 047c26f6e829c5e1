/** Adds cross-field checks to valibot schemas, with errors that point at the offending field. */
import * as v from 'valibot';
import type { Path } from './positions.ts';
import { type FieldSchemas, objectOf, type Schema } from './schema-builders.ts';

/** The `expected` value of issues from `withCheck`. Tells `convertIssue` that `received` holds the problem text. */
export const CUSTOM_PROBLEM = 'custom problem';

/**
 * Callback through which a check reports an error, printed as `file:line:column: problem; allowed: …`.
 * @param path the offending field, relative to the checked value
 * @param part whether to point at the field's key or its value (the default)
 */
export type ReportError = (path: Path, problem: string, allowed: string, part?: 'key' | 'value') => void;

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

function createPathItem(key: string, origin: 'key' | 'value'): v.ObjectPathItem {
  return { type: 'object', origin, input: {}, key, value: undefined };
}

/** An object with the `common` fields and exactly one of the `alternatives`. */
export function objectWithOneOf<const Common extends FieldSchemas, const Alternatives extends FieldSchemas>(
  common: Common,
  alternatives: Alternatives,
): ReturnType<typeof withCheck<ReturnType<typeof objectOf<Common & Alternatives>>>> {
  return withCheck(objectOf({ ...common, ...alternatives }), (values, reportError) =>
    requireOne(Object.keys(alternatives), values, reportError),
  );
}

/** Checks that exactly one of the named fields is present. */
export function requireOne(names: readonly string[], values: object, reportError: ReportError): void {
  const givenNames = names.filter((name) => name in values);
  const allowed = `exactly one of ${names.join(', ')}`;
  if (givenNames.length === 0) reportError([], 'none of these fields is given', allowed);
  const secondName = givenNames[1];
  if (secondName !== undefined)
    reportError([secondName], `${givenNames.join(' and ')} exclude each other`, allowed);
}

export function checkRange({ min, max }: { min: number; max: number }, reportError: ReportError): void {
  if (max < min) reportError(['max'], `max ${max} is below min ${min}`, `at least ${min}`);
}
