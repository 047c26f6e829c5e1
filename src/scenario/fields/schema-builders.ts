/**
 * Builders for the valibot schemas of scenario files. Each schema carries a human-readable description of its
 * allowed values, which is used in error messages and in `help scenario`.
 */
import * as v from 'valibot';

export type Schema = v.GenericSchema<unknown, unknown>;

/** The schemas of an object's fields, by field name. */
export type FieldSchemas = Readonly<Record<string, Schema>>;

/** A fragment of a JSON Schema. */
export type Json = { readonly [name: string]: unknown };

/** What an error can suggest in place of a wrong value or key. */
export interface Hints {
  /** The valid keywords or keys. */
  readonly words?: readonly string[];
  readonly unit?: 'ticks' | undefined;
  /** Returns what to write instead of a value that shows what the user has meant. */
  readonly advise?: ((input: unknown) => string | undefined) | undefined;
}

/** valibot's issues have no field for data of ours. */
const hintsByIssue = new WeakMap<object, Hints>();

export function getHints(issue: v.BaseIssue<unknown>): Hints {
  return hintsByIssue.get(issue) ?? {};
}

/** Attaches the hints to an issue, and returns its message. */
export function describeIssue(issue: object, allowed: string, hints: Hints): string {
  hintsByIssue.set(issue, hints);
  return allowed;
}

/** Describes the values that a schema accepts, for people and as a JSON Schema. */
export interface ValueDescription extends Hints {
  /** Human-readable, such as `true or false`. */
  readonly allowed: string;
  readonly json: Json;
}

/** Returns a schema's metadata, looking through an `optional` wrapper. */
export function getMetadata(schema: Schema): SchemaMetadata {
  const { wrapped } = schema as { readonly wrapped?: Schema };
  return v.getMetadata(wrapped ?? schema) as SchemaMetadata;
}

/** The metadata that the builders attach: `description` for a scalar, `options` and `allowed` for a choice. */
export interface SchemaMetadata {
  readonly description?: ValueDescription;
  readonly options?: readonly Schema[];
  readonly allowed?: string;
  readonly usualDefault?: unknown;
}

/** Returns the human-readable description of the values that a schema accepts. */
function getAllowed(schema: Schema | undefined): string | undefined {
  const metadata = schema === undefined ? {} : getMetadata(schema);
  return metadata.description?.allowed ?? metadata.allowed;
}

/** Returns whether the input is a YAML map: an object, but not a list. */
export function isMap(input: unknown): input is object {
  return typeof input === 'object' && input !== null && !Array.isArray(input);
}

/** A single value, converted by `parse`, which returns undefined to reject the input. */
export function scalar<T>(parse: (input: unknown) => T | undefined, description: ValueDescription) {
  return v.pipe(
    v.unknown(),
    v.rawTransform<unknown, T>(({ dataset, addIssue, NEVER }) => {
      const value = parse(dataset.value);
      if (value !== undefined) return value;
      addIssue({ message: (issue) => describeIssue(issue, description.allowed, description) });
      return NEVER;
    }),
    v.metadata({ description }),
  );
}

/** An object with exactly these fields. Unknown keys are errors. */
export function objectOf<const E extends FieldSchemas>(entries: E) {
  const fieldNames = Object.keys(entries).join(', ');
  const allowed = `{ ${fieldNames} }`;
  return v.pipe(
    // `strictObject` alone would accept an array.
    v.custom<object>(isMap, allowed),
    v.strictObject(entries, (issue) => {
      // valibot sets `expected` to `never` for an unknown key, and to the quoted key for a missing one.
      if (issue.expected === 'never')
        return describeIssue(issue, fieldNames, { words: Object.keys(entries) });
      const missingField = /^"(.*)"$/.exec(issue.expected ?? '')?.[1];
      return missingField === undefined ? allowed : (getAllowed(entries[missingField]) ?? fieldNames);
    }),
  );
}

/**
 * A union. `choose` picks the schema from the input's shape, so that errors refer to the intended option
 * only. `options` lists all alternatives for help.
 */
export function choice<const S extends Schema>(
  allowed: string,
  options: readonly S[],
  choose: (input: unknown) => S,
) {
  return v.pipe(
    v.lazy((input) => choose(input)),
    v.metadata({ options, allowed }),
  );
}

/** A choice between a scalar shorthand and an object form. */
export function valueOrObject<const Plain extends Schema, const Group extends Schema>(
  allowed: string,
  valueSchema: Plain,
  objectSchema: Group,
) {
  return choice<Plain | Group>(allowed, [valueSchema, objectSchema], (input) =>
    typeof input === 'object' && input !== null ? objectSchema : valueSchema,
  );
}

/** A required field with a help text. */
export function required<const S extends Schema>(schema: S, helpText: string) {
  return v.pipe(schema, v.description(helpText));
}

/** An optional field with a help text. `defaultValue` is in file syntax, and is parsed like any input. */
export function optional<const S extends Schema>(
  schema: S,
  helpText: string,
): v.ExactOptionalSchema<S, undefined>;
export function optional<const S extends Schema, const D extends v.Default<S, never>>(
  schema: S,
  helpText: string,
  defaultValue: D,
): v.ExactOptionalSchema<S, D>;
export function optional(schema: Schema, helpText: string, defaultValue?: unknown): Schema {
  return v.exactOptional(v.pipe(schema, v.description(helpText)), defaultValue);
}

/** An optional field whose default other fields can change. The help and the JSON Schema show `usualDefault`. */
export function optionalWithUsualDefault<const S extends Schema>(
  schema: S,
  helpText: string,
  usualDefault: unknown,
) {
  return optional(v.pipe(schema, v.metadata({ usualDefault })), helpText);
}

/** A map with arbitrary keys and values of one schema. */
export function recordOf<const S extends Schema>(
  item: S,
  allowed: string,
  keySchema: v.GenericSchema<unknown, string> = v.string(),
) {
  return v.pipe(
    v.custom<Record<string, unknown>>(isMap, allowed),
    v.record(keySchema as v.GenericSchema<string, string>, item),
  );
}

/** A list of at least `min` items. */
export function listOf<const S extends Schema>(item: S, allowed: string, min = 0) {
  return v.pipe(
    v.custom<unknown[]>((input) => Array.isArray(input) && input.length >= min, allowed),
    v.array(item),
  );
}
