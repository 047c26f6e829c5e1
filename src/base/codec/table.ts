/**
 * Derives the binary codec, the hash and the text of a discriminated union from one table that defines all its
 * variants. For example, the table of messages has this entry:
 *
 *     fetch: { code: 25, fields: { request, key }, format: (message) => `fetch ${message.key}` }
 */
import { missing } from '../lib/assert.ts';
import type { Field } from './field.ts';
import { type Fields, object, type Tagged, unionByCode, type Variant } from './object.ts';

/** Describes one variant of a discriminated union, such as one kind of message. */
interface VariantDefinition<T extends Tagged, Omitted extends PropertyKey, Context extends unknown[]> {
  /** Identifies the variant in the binary encoding. Never reuse a code, even of a removed variant. */
  readonly code: number;
  /** The codec of each property, in the order in which the properties are encoded and hashed. */
  readonly fields: Fields<Omit<T, Omitted>>;
  /** Formats a value for people. */
  readonly format: (value: T, ...context: Context) => string;
}

/**
 * A definition for every variant of the union `T`, by kind.
 * @template Omitted properties that the caller handles itself, and that have no entry in `fields`
 * @template Context the further arguments of `format`
 */
export type VariantTable<
  T extends Tagged,
  Omitted extends PropertyKey = 'kind',
  Context extends unknown[] = [],
> = {
  readonly [K in T['kind']]: VariantDefinition<Variant<T, K>, Omitted, Context>;
};

/** Overrides how older variants are hashed. Frozen, because recorded digests and flight records depend on it. */
export type LegacyHashLayouts<T extends Tagged, Omitted extends PropertyKey = 'kind'> = {
  readonly [K in T['kind']]?: HashLayout<Variant<T, K>, Exclude<keyof Variant<T, K>, Omitted>>;
};

/** Says how to hash one variant. */
type HashLayout<T, FieldName = string> =
  /** Start from this seed, and mix in all fields in table order. */
  | number
  /** Start from this seed, and mix in just these fields. */
  | readonly [seed: number, ...fieldNames: FieldName[]]
  /** Call this function. */
  | ((value: T) => number);

/** Builds the codec of a union: the variant's code, then its fields. */
export function unionFromTable<T extends Tagged, Omitted extends PropertyKey, Context extends unknown[]>(
  table: VariantTable<T, Omitted, Context>,
): Field<T> {
  const definitions = Object.entries(eraseVariantTypes(table));
  return unionByCode(definitions.map(([kind, { code, fields }]) => ({ kind, code, fields })));
}

/**
 * Builds a hash function for a union. By default it hashes all fields of a variant, seeded with its code.
 * @param legacyLayouts the variants that are hashed differently
 * @param seedOffset is added to the default seeds, to keep them apart from the legacy seeds
 */
export function createUnionHasher<T extends Tagged, Omitted extends PropertyKey, Context extends unknown[]>(
  table: VariantTable<T, Omitted, Context>,
  legacyLayouts: LegacyHashLayouts<T, Omitted>,
  seedOffset = 0,
): (value: T) => number {
  const layoutsByKind = legacyLayouts as Readonly<Record<string, HashLayout<T>>>;
  const hashersByKind = new Map<string, (value: T) => number>();
  for (const [kind, { code, fields }] of Object.entries(eraseVariantTypes(table)))
    hashersByKind.set(kind, createHasher(layoutsByKind[kind] ?? seedOffset + code, fields));
  return (value) => (hashersByKind.get(value.kind) ?? missing('kind', value.kind))(value);
}

/** Builds the hash function of one variant, given the codecs of its properties. */
function createHasher<T extends Tagged>(
  layout: HashLayout<T>,
  fields: Readonly<Record<string, unknown>>,
): (value: T) => number {
  if (typeof layout === 'function') return layout;
  const [seed, ...fieldNames] = typeof layout === 'number' ? [layout, ...Object.keys(fields)] : layout;
  const hashedFields = Object.fromEntries(fieldNames.map((name) => [name, fields[name]]));
  // Only the hash of this codec is used, so it may lack some properties of `T`.
  const { digest } = object<T>(hashedFields as Fields<T>);
  return (value) => digest(seed, value);
}

/** Formats a value with the `format` function of its variant. */
export function formatByTable<T extends Tagged, Omitted extends PropertyKey, Context extends unknown[]>(
  table: VariantTable<T, Omitted, Context>,
  value: T,
  ...context: Context
): string {
  return (eraseVariantTypes(table)[value.kind] ?? missing('kind', value.kind)).format(value, ...context);
}

/**
 * Types each definition as if it accepted the whole union, because TypeScript cannot correlate a value's `kind`
 * with the matching definition. Safe as long as a definition is only given values of its own kind.
 */
function eraseVariantTypes<T extends Tagged, Omitted extends PropertyKey, Context extends unknown[]>(
  table: VariantTable<T, Omitted, Context>,
) {
  return table as unknown as Readonly<Record<string, VariantDefinition<T, 'kind', Context>>>;
}
