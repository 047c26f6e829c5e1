import { missing } from '../../lib/assert.ts';
import type { Field } from './field.ts';
import type { Fields, Kind, Variant } from './object.ts';
import { object, unionByCode } from './object.ts';

/** One kind of a union: its fields, and its human-readable text. */
interface KindDefinition<T extends Kind, Implied extends PropertyKey = 'kind'> {
  /** Identifies the kind in encoded messages. It is never reused, even if the kind is removed. */
  readonly code: number;
  readonly fields: Fields<Omit<T, Implied>>;
  readonly text: (value: T) => string;
}

/** A definition for each kind. @template Implied properties of the union that are not fields */
export type Table<T extends Kind, Implied extends PropertyKey = 'kind'> = {
  readonly [K in T['kind']]: KindDefinition<Variant<T, K>, Implied>;
};

/** The field for a union: encodes the code of the kind, and then its fields. */
export function unionFromTable<T extends Kind, Implied extends PropertyKey>(
  table: Table<T, Implied>,
): Field<T> {
  const definitions = Object.entries(table as unknown as Readonly<Record<string, KindDefinition<T>>>);
  return unionByCode(definitions.map(([kind, { code, fields }]) => ({ kind, code, fields })));
}

/**
 * Legacy hash layouts, frozen because recorded digests and flight records depend on them. A layout is the first word
 * that is hashed, the first word and the names of the fields in this order, or a function. With only a first word, all
 * fields of the table follow in order.
 */
export type LegacyHashLayouts<T extends Kind, Implied extends PropertyKey = 'kind'> = {
  readonly [K in T['kind']]?: LegacyHashLayout<Variant<T, K>, Exclude<keyof Variant<T, K>, Implied>>;
};
type LegacyHashLayout<T, Name = string> = number | readonly [number, ...Name[]] | ((value: T) => number);

/**
 * Returns a function that hashes a value: the sum of `codeOffset` and the code of its kind, then all fields.
 * @param legacyLayouts kinds that are hashed in another way
 */
export function hashByTable<T extends Kind, Implied extends PropertyKey>(
  table: Table<T, Implied>,
  legacyLayouts: LegacyHashLayouts<T, Implied>,
  codeOffset = 0,
): (value: T) => number {
  const definitions = Object.entries(table as unknown as Readonly<Record<string, KindDefinition<T>>>);
  const digests = new Map(
    definitions.map(([kind, { code, fields }]) => {
      const layout =
        (legacyLayouts as Readonly<Record<string, LegacyHashLayout<T>>>)[kind] ?? codeOffset + code;
      if (typeof layout === 'function') return [kind, layout];
      const [word, ...names] = typeof layout === 'number' ? [layout, ...Object.keys(fields)] : layout;
      const hashedFields = Object.fromEntries(
        names.map((name) => [name, fields[name as keyof typeof fields]]),
      );
      const { digest } = object<T>(hashedFields as unknown as Fields<T>);
      return [kind, (value: T) => digest(word, value)];
    }),
  );
  return (value) => (digests.get(value.kind) ?? missing('kind', value.kind))(value);
}

/** Formats a value as human-readable text. */
export function formatByTable<T extends Kind, Implied extends PropertyKey>(
  table: Table<T, Implied>,
  value: T,
): string {
  // The compiler cannot know that the definition matches this kind.
  const definition = table[value.kind as T['kind']] as unknown as KindDefinition<T, Implied>;
  return definition.text(value);
}
