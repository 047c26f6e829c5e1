import { missing } from '../../lib/assert.ts';
import type { Field } from './field.ts';
import type { Fields, Kind, Variant } from './object.ts';
import { object, unionByCode } from './object.ts';

/** Describes one variant of a discriminated union, such as one kind of message. */
interface KindDefinition<T extends Kind, Implied extends PropertyKey = 'kind'> {
  /** Identifies the variant in the binary encoding. Never reuse a code, even of a removed variant. */
  readonly code: number;
  readonly fields: Fields<Omit<T, Implied>>;
  /** Formats a value for people. */
  readonly text: (value: T) => string;
}

/**
 * A definition for every variant of the union `T`. Messages, notes and trace events each have such a table,
 * from which their codec, hash and text are derived.
 * @template Implied properties that are handled elsewhere and so have no entry in `fields`
 */
export type Table<T extends Kind, Implied extends PropertyKey = 'kind'> = {
  readonly [K in T['kind']]: KindDefinition<Variant<T, K>, Implied>;
};

/** Builds the codec of a union: the variant's code, then its fields. */
export function unionFromTable<T extends Kind, Implied extends PropertyKey>(
  table: Table<T, Implied>,
): Field<T> {
  const definitions = Object.entries(table as unknown as Readonly<Record<string, KindDefinition<T>>>);
  return unionByCode(definitions.map(([kind, { code, fields }]) => ({ kind, code, fields })));
}

/**
 * Overrides how older variants are hashed. Frozen, because recorded digests and flight records depend on it.
 * A layout is one of:
 *
 * - a number: the seed, followed by all fields in table order;
 * - `[seed, ...names]`: the seed, followed by just these fields;
 * - a function that computes the hash.
 */
export type LegacyHashLayouts<T extends Kind, Implied extends PropertyKey = 'kind'> = {
  readonly [K in T['kind']]?: LegacyHashLayout<Variant<T, K>, Exclude<keyof Variant<T, K>, Implied>>;
};
type LegacyHashLayout<T, Name = string> = number | readonly [number, ...Name[]] | ((value: T) => number);

/**
 * Builds a hash function for a union. By default it hashes all fields, seeded with `codeOffset` plus the
 * variant's code.
 * @param legacyLayouts the variants that are hashed differently
 */
export function hashByTable<T extends Kind, Implied extends PropertyKey>(
  table: Table<T, Implied>,
  legacyLayouts: LegacyHashLayouts<T, Implied>,
  codeOffset = 0,
): (value: T) => number {
  const definitions = Object.entries(table as unknown as Readonly<Record<string, KindDefinition<T>>>);
  const hashersByKind = new Map(
    definitions.map(([kind, { code, fields }]) => {
      const layout =
        (legacyLayouts as Readonly<Record<string, LegacyHashLayout<T>>>)[kind] ?? codeOffset + code;
      if (typeof layout === 'function') return [kind, layout];
      const [seed, ...names] = typeof layout === 'number' ? [layout, ...Object.keys(fields)] : layout;
      const hashedFields = Object.fromEntries(
        names.map((name) => [name, fields[name as keyof typeof fields]]),
      );
      const { digest } = object<T>(hashedFields as unknown as Fields<T>);
      return [kind, (value: T) => digest(seed, value)];
    }),
  );
  return (value) => (hashersByKind.get(value.kind) ?? missing('kind', value.kind))(value);
}

/** Formats a value with the `text` function of its variant. */
export function formatByTable<T extends Kind, Implied extends PropertyKey>(
  table: Table<T, Implied>,
  value: T,
): string {
  // TypeScript cannot correlate `kind` with the matching definition, hence the cast.
  const definition = table[value.kind as T['kind']] as unknown as KindDefinition<T, Implied>;
  return definition.text(value);
}
