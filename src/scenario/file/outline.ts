/** Reads the structure of a valibot schema into plain data, from which help and the JSON Schema are written. */
import * as v from 'valibot';
import { unreachable } from '../../lib/assert.ts';
import type { FieldSchemas, Json, Schema, ValueDescription } from './schema-builders.ts';
import { getMetadata } from './schema-builders.ts';

/** The structure of a schema, for help and JSON Schema. */
export type Outline =
  | { readonly kind: 'atom'; readonly about: ValueDescription }
  | { readonly kind: 'choice'; readonly allowed: string; readonly options: readonly Outline[] }
  | { readonly kind: 'group'; readonly fields: readonly OutlineField[] }
  | { readonly kind: 'list'; readonly item: Outline }
  /** An object with arbitrary names, whose values have the same type. */
  | { readonly kind: 'named'; readonly item: Outline };

export interface OutlineField {
  readonly name: string;
  readonly meaning: string;
  readonly required: boolean;
  /** The default value, as in a file; undefined if there is none. */
  readonly fallback: unknown;
  readonly value: Outline;
}

/** Looks through the wrappers of a schema for its structure and description. */
export function createOutline(schema: Schema): Outline {
  const { description, options, allowed = '' } = getMetadata(schema);
  if (description !== undefined) return { kind: 'atom', about: description };
  if (options !== undefined) return { kind: 'choice', allowed, options: options.map(createOutline) };
  const core = unwrapSchema(schema);
  if ('entries' in core)
    return { kind: 'group', fields: Object.entries(core.entries as FieldSchemas).map(createField) };
  if ('item' in core) return { kind: 'list', item: createOutline(core.item as Schema) };
  if (core.type === 'record') return { kind: 'named', item: createOutline((core as NamedSchema).value) };
  return { kind: 'atom', about: { allowed: core.expects, json: {} } };
}

type NamedSchema = Schema & { readonly value: Schema };
function createField([name, schema]: readonly [string, Schema]): OutlineField {
  const required = schema.type !== 'exact_optional';
  const { wrapped = schema, default: fallback } = schema as {
    readonly wrapped?: Schema;
    readonly default?: unknown;
  };
  return {
    name,
    meaning: v.getDescription(wrapped) ?? '',
    required,
    fallback,
    value: createOutline(wrapped),
  };
}

/** The schema below checks and transformations, which has the structure. */
function unwrapSchema(schema: Schema): Schema {
  const { wrapped, pipe } = schema as {
    readonly wrapped?: Schema;
    readonly pipe?: readonly { readonly kind: string }[];
  };
  if (wrapped !== undefined) return unwrapSchema(wrapped);
  if (pipe === undefined) return schema;
  const inner = pipe
    .filter((part): part is Schema => part.kind === 'schema' && part !== schema)
    .map(unwrapSchema);
  return inner.find((part) => 'entries' in part || 'item' in part || part.type === 'record') ?? schema;
}

/** The equivalent part of a JSON Schema. */
export function toJsonSchema(outline: Outline): Json {
  switch (outline.kind) {
    case 'atom':
      return outline.about.json;
    case 'choice':
      return { anyOf: outline.options.map(toJsonSchema) };
    case 'list':
      return { type: 'array', items: toJsonSchema(outline.item) };
    case 'named':
      return { type: 'object', additionalProperties: toJsonSchema(outline.item) };
    case 'group': {
      const required = outline.fields.filter((field) => field.required).map(({ name }) => name);
      return {
        type: 'object',
        properties: Object.fromEntries(outline.fields.map((field) => [field.name, toJsonProperty(field)])),
        ...(required.length === 0 ? {} : { required }),
        additionalProperties: false,
      };
    }
    default:
      return unreachable(outline);
  }
}

function toJsonProperty({ meaning, fallback, value }: OutlineField): Json {
  return {
    description: meaning,
    ...toJsonSchema(value),
    ...(fallback === undefined ? {} : { default: fallback }),
  };
}
