/**
 * Combinators that build a codec (`Field`: bytes, hash and JSON form) from another. For a missing value, use
 * `optional` if the property is declared with `?`, and `maybe` or `orNull` if its type includes `undefined`.
 */
import { mixHash } from '../lib/hash.ts';
import { flag } from './basic.ts';
import type { Field } from './field.ts';

/** Marks a property that may be absent from its object. Only valid inside `object` and the union builders. */
export interface OptionalField<T> {
  readonly optional: Field<T>;
}

export function optional<T>(field: Field<T>): OptionalField<T> {
  return { optional: field };
}

/** A value or `undefined`, encoded with a presence byte. `undefined` is omitted from JSON. */
export function maybe<T>(field: Field<T>): Field<T | undefined> {
  return {
    write: (writer, value) => {
      writer.byte(value === undefined ? 0 : 1);
      if (value !== undefined) field.write(writer, value);
    },
    read: (reader) => (flag.read(reader) ? field.read(reader) : undefined),
    digest: (hash, value) => (value === undefined ? mixHash(hash, 0) : field.digest(hash, value)),
    toJson: (value) => (value === undefined ? undefined : field.toJson(value)),
  };
}

/** Like `maybe`, but `undefined` is `null` in JSON. */
export function orNull<T>(field: Field<T>): Field<T | undefined> {
  return { ...maybe(field), toJson: (value) => (value === undefined ? null : field.toJson(value)) };
}

/** Keeps a field's encoding and hash, but omits it from JSON. */
export function omittedFromJson<T>(field: Field<T>): Field<T> {
  return { ...field, toJson: () => undefined };
}

/** An array, encoded as its length followed by its elements. */
export function list<T>(field: Field<T>): Field<readonly T[]> {
  return {
    write: (writer, values) => {
      writer.uint(values.length);
      for (const value of values) field.write(writer, value);
    },
    read: (reader) => {
      const values: T[] = [];
      // The length is checked against the remaining input, assuming at least one byte per element.
      for (let remaining = reader.readLength(1); remaining > 0; remaining -= 1)
        values.push(field.read(reader));
      return values;
    },
    digest: (seed, values) => {
      let hash = seed;
      for (const value of values) hash = field.digest(hash, value);
      return hash;
    },
    toJson: (values) => values.map(field.toJson),
  };
}
