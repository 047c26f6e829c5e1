/**
 * Generates the text of `help scenario` and the JSON Schema for editors. Both come from the `Outline` of the
 * schema of scenario files: its structure as plain data.
 */

import type { Json } from '../../../scenario/fields/schema-builders.ts';
import { MAX_HOST_COUNT } from '../../../scenario/file/cluster-fields.ts';
import { COMMON_FIELD_NAMES, createEntrySchemas } from '../../../scenario/file/fault-field.ts';
import { formatGuide } from '../../../scenario/file/guide.ts';
import {
  createOutline,
  type Outline,
  type OutlineField,
  toJsonSchema,
} from '../../../scenario/file/outline.ts';
import type { ExtensionFields } from '../../../scenario/file/scenario-fields.ts';
import { createFileSchema } from './scenario-file.ts';

const JSON_SCHEMA_DIALECT = 'https://json-schema.org/draft/2020-12/schema';
/** An object with more fields than this gets a line for each. */
const MAX_INLINE_FIELDS = 3;
const INDENT = '  ';
/** Help describes no particular file, so it allows every host name. */
const HOST_COUNT = MAX_HOST_COUNT;

/** Returns the text of `help scenario`, with one unwrapped line per field. */
export function formatScenarioHelp(fields?: ExtensionFields): string {
  const outline = createOutline(createFileSchema(HOST_COUNT, fields));
  const entrySchemas = Object.entries(createEntrySchemas(HOST_COUNT));
  return [
    'A scenario file is YAML or JSON. Times are ticks of one millisecond: 5 for 5 ms.',
    'Hosts are named n1 … nN. Shares are exact: 1%, 0.1%, 1/3 or 0.25.',
    '',
    ...formatFields(outline, ''),
    '',
    [
      'Each entry of faults has a start tick, `at`, and a field that names the fault. Entries marked [until] may have an',
      'end tick; without one they last until heal or the end of the run. `number` seeds the random choices of an entry',
      '(default: 1000 × its position in the list). `fault` is the ID by which a `remove` entry ends a network fault',
      '(default: its `number`). Entries are:',
    ].join(' '),
    '',
    ...entrySchemas.flatMap(([entryKind, { helpText, fieldNames, schema }]) => [
      `${INDENT}${entryKind}${fieldNames.includes('until') ? ' [until]' : ''}: ${helpText}`,
      ...formatFields(withoutCommonFields(createOutline(schema)), INDENT.repeat(2)),
    ]),
    '',
    ...formatGuide(),
    '',
  ].join('\n');
}

/** Returns the JSON Schema of scenario files, for completion and validation in editors. */
export function scenarioJsonSchema(fields?: ExtensionFields): Json {
  return {
    $schema: JSON_SCHEMA_DIALECT,
    title: 'Orrery scenario',
    ...toJsonSchema(createOutline(createFileSchema(HOST_COUNT, fields))),
  };
}

/** Drops the fields that the help explains once for all entries of `faults`. */
function withoutCommonFields(outline: Outline): Outline {
  return outline.kind === 'object'
    ? { ...outline, fields: outline.fields.filter(({ name }) => !COMMON_FIELD_NAMES.includes(name)) }
    : outline;
}

/** @param listed the forms whose fields were listed before, such as the pattern of a response */
function formatFields(outline: Outline, indent: string, listed = new Set<string>()): readonly string[] {
  return outline.kind === 'object'
    ? outline.fields.flatMap((field) => formatField(field, indent, listed))
    : [];
}

function formatField(field: OutlineField, indent: string, listed: Set<string>): readonly string[] {
  const { name, helpText, value } = field;
  const allowed = getAllowedValues(value);
  const description = allowed === '' || allowed === helpText ? helpText : `${helpText}: ${allowed}`;
  // Of the options of a union, only the first large object is listed field by field.
  const nestedOutline = value.kind === 'union' ? value.options.find(needsOwnLines) : value;
  const form = JSON.stringify(nestedOutline);
  const isListed = value.kind === 'union' && listed.has(form);
  listed.add(form);
  return [
    `${indent}${name}: ${description}${formatDefault(field)}`,
    ...(nestedOutline === undefined || isListed ? [] : formatFields(nestedOutline, indent + INDENT, listed)),
  ];
}

function formatDefault({ required, defaultValue }: OutlineField): string {
  if (required) return ', required';
  return defaultValue === undefined || isEmptyCollection(defaultValue)
    ? ''
    : `, default ${formatValue(defaultValue)}`;
}

function getAllowedValues(outline: Outline): string {
  if (outline.kind === 'scalar') return outline.description.allowed;
  return outline.kind === 'union' ? outline.allowed : '';
}

function needsOwnLines(outline: Outline): boolean {
  return outline.kind === 'object' && outline.fields.length > MAX_INLINE_FIELDS;
}

function isEmptyCollection(value: unknown): boolean {
  return typeof value === 'object' && value !== null && Object.keys(value).length === 0;
}

/** Formats a default value in YAML flow style. */
function formatValue(value: unknown): string {
  if (value === '') return 'nothing';
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  const entries = Object.entries(value).map(([name, member]) => `${name}: ${formatValue(member)}`);
  return `{ ${entries.join(', ')} }`;
}
