/** Introspects a valibot schema into plain data, from which `help scenario` and the JSON Schema are generated. */
import * as v from 'valibot';
import { unreachable } from '../../base/lib/assert.ts';
import type { FieldSchemas, Json, Schema, ValueDescription } from '../fields/schema-builders.ts';
import { getMetadata } from '../fields/schema-builders.ts';

/** The structure of a schema. */
export type Outline =
  | { readonly kind: 'scalar'; readonly description: ValueDescription }
  /** `allowed` describes all options in one phrase. */
  | { readonly kind: 'union'; readonly allowed: string; readonly options: readonly Outline[] }
  | { readonly kind: 'object'; readonly fields: readonly OutlineField[] }
  | { readonly kind: 'list'; readonly item: Outline }
  | { readonly kind: 'map'; readonly item: Outline };

export interface OutlineField {
  readonly name: string;
  readonly helpText: string;
  readonly required: boolean;
  /** The default value in file syntax, or undefined if there is none. */
  readonly defaultValue: unknown;
  readonly value: Outline;
}

/** Builds the outline of a schema. Metadata from `schema-builders.ts` takes precedence over valibot's structure. */
export function createOutline(schema: Schema): Outline {
  const { description, options, allowed = '' } = getMetadata(schema);
  if (description !== undefined) return { kind: 'scalar', description };
  if (options !== undefined) return { kind: 'union', allowed, options: options.map(createOutline) };
  const innerSchema = unwrapSchema(schema);
  if ('entries' in innerSchema)
    return { kind: 'object', fields: Object.entries(innerSchema.entries as FieldSchemas).map(createField) };
  if ('item' in innerSchema) return { kind: 'list', item: createOutline(innerSchema.item as Schema) };
  if (innerSchema.type === 'record')
    return { kind: 'map', item: createOutline((innerSchema as RecordSchema).value) };
  return { kind: 'scalar', description: { allowed: innerSchema.expects, json: {} } };
}

type RecordSchema = Schema & { readonly value: Schema };

function createField([name, schema]: readonly [string, Schema]): OutlineField {
  const required = schema.type !== 'exact_optional';
  // valibot's optional schemas keep the inner schema in `wrapped`, which the generic type does not show.
  const { wrapped = schema, default: defaultValue } = schema as {
    readonly wrapped?: Schema;
    readonly default?: unknown;
  };
  return {
    name,
    helpText: v.getDescription(wrapped) ?? '',
    required,
    defaultValue: defaultValue ?? getMetadata(schema).usualDefault,
    value: createOutline(wrapped),
  };
}

/** Strips optional wrappers and pipes to find the underlying object, array or record schema, if there is one. */
function unwrapSchema(schema: Schema): Schema {
  const { wrapped, pipe } = schema as {
    readonly wrapped?: Schema;
    readonly pipe?: readonly { readonly kind: string }[];
  };
  if (wrapped !== undefined) return unwrapSchema(wrapped);
  if (pipe === undefined) return schema;
  const innerSchemas = pipe
    .filter((part): part is Schema => part.kind === 'schema' && part !== schema)
    .map(unwrapSchema);
  return innerSchemas.find((part) => 'entries' in part || 'item' in part || part.type === 'record') ?? schema;
}

/** Converts an outline to a JSON Schema. */
export function toJsonSchema(outline: Outline): Json {
  switch (outline.kind) {
    case 'scalar':
      return outline.description.json;
    case 'union':
      return { anyOf: outline.options.map(toJsonSchema) };
    case 'list':
      return { type: 'array', items: toJsonSchema(outline.item) };
    case 'map':
      return { type: 'object', additionalProperties: toJsonSchema(outline.item) };
    case 'object': {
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

function toJsonProperty({ helpText, defaultValue, value }: OutlineField): Json {
  return {
    description: helpText,
    ...toJsonSchema(value),
    ...(defaultValue === undefined ? {} : { default: defaultValue }),
  };
}
