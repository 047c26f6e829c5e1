/** Builds the schemas (valibot) of scenario files. Each carries its allowed values in words, for messages and help. */
import * as v from 'valibot';

export type Schema = v.GenericSchema<unknown, unknown>;

/** The schemas of the fields of an object, by their names. */
export type FieldSchemas = Readonly<Record<string, Schema>>;

/** A part of a JSON Schema for editors. */
export type Json = { readonly [name: string]: unknown };

/** Describes what a schema allows, for help and for JSON Schema. */
export interface ValueDescription {
  /** The allowed values, in words. */
  readonly allowed: string;
  readonly json: Json;
}

/** Returns the metadata of a schema, even if it is wrapped as optional. */
export function getMetadata(schema: Schema): SchemaMetadata {
  const { wrapped } = schema as { readonly wrapped?: Schema };
  return v.getMetadata(wrapped ?? schema) as SchemaMetadata;
}

export interface SchemaMetadata {
  readonly description?: ValueDescription;
  readonly options?: readonly Schema[];
  readonly allowed?: string;
}

/** The values that a schema allows, in words. */
function getAllowed(schema: Schema | undefined): string | undefined {
  const notes = schema === undefined ? {} : getMetadata(schema);
  return notes.description?.allowed ?? notes.allowed;
}

/** A value parsed by a function, which returns undefined if it is not allowed. */
export function scalar<T>(parse: (input: unknown) => T | undefined, description: ValueDescription) {
  return v.pipe(
    v.unknown(),
    v.rawTransform<unknown, T>(({ dataset, addIssue, NEVER }) => {
      const value = parse(dataset.value);
      if (value !== undefined) return value;
      addIssue({ message: description.allowed });
      return NEVER;
    }),
    v.metadata({ description }),
  );
}

/** An object with these fields and no others. */
export function objectOf<const E extends FieldSchemas>(entries: E) {
  const names = Object.keys(entries).join(', ');
  const allowed = `{ ${names} }`;
  return v.pipe(
    v.custom<object>(
      (input) => typeof input === 'object' && input !== null && !Array.isArray(input),
      allowed,
    ),
    v.strictObject(entries, (issue) => {
      if (issue.expected === 'never') return names;
      const missingField = /^"(.*)"$/.exec(issue.expected ?? '')?.[1];
      return missingField === undefined ? allowed : (getAllowed(entries[missingField]) ?? names);
    }),
  );
}

/** The schema that matches the type of the input. `options` lists all of them for help. */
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

/** A plain value, or an object. */
export function valueOrObject<const Plain extends Schema, const Group extends Schema>(
  allowed: string,
  plain: Plain,
  named: Group,
) {
  return choice<Plain | Group>(allowed, [plain, named], (input) =>
    typeof input === 'object' && input !== null ? named : plain,
  );
}

/** A schema with a description. */
export function described<const S extends Schema>(schema: S, meaning: string) {
  return v.pipe(schema, v.description(meaning));
}

/** A field that a file may leave out. @param fallback its value then, as a file would write it */
export function optional<const S extends Schema>(
  schema: S,
  meaning: string,
): v.ExactOptionalSchema<S, undefined>;
export function optional<const S extends Schema, const D extends v.Default<S, never>>(
  schema: S,
  meaning: string,
  fallback: D,
): v.ExactOptionalSchema<S, D>;
export function optional(schema: Schema, meaning: string, fallback?: unknown): Schema {
  return v.exactOptional(described(schema, meaning), fallback);
}

/** An object with arbitrary names. */
export function recordOf<const S extends Schema>(
  item: S,
  allowed: string,
  name: v.GenericSchema<unknown, string> = v.string(),
) {
  return v.pipe(
    v.custom<Record<string, unknown>>(
      (input) => typeof input === 'object' && input !== null && !Array.isArray(input),
      allowed,
    ),
    v.record(name as v.GenericSchema<string, string>, item),
  );
}

/** A list of at least `min` items. */
export function listOf<const S extends Schema>(item: S, allowed: string, min = 0) {
  return v.pipe(
    v.custom<unknown[]>((input) => Array.isArray(input) && input.length >= min, allowed),
    v.array(item),
  );
}
