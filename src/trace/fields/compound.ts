import { absorb } from '../../lib/hash.ts';
import { flag } from './basic.ts';
import type { Field } from './field.ts';

/** The field of an optional property, which may be missing in its object. */
export interface OptionalField<T> {
  readonly optional: Field<T>;
}

export function optional<T>(field: Field<T>): OptionalField<T> {
  return { optional: field };
}

/** A value or `undefined`, which is left out of JSON. */
export function maybe<T>(field: Field<T>): Field<T | undefined> {
  return {
    write: (writer, value) => {
      writer.byte(value === undefined ? 0 : 1);
      if (value !== undefined) field.write(writer, value);
    },
    read: (reader) => (flag.read(reader) ? field.read(reader) : undefined),
    digest: (h, value) => (value === undefined ? absorb(h, 0) : field.digest(h, value)),
    toJson: (value) => (value === undefined ? undefined : field.toJson(value)),
  };
}

/** Like `maybe`, but `undefined` is `null` in JSON. */
export function orNull<T>(field: Field<T>): Field<T | undefined> {
  return { ...maybe(field), toJson: (value) => (value === undefined ? null : field.toJson(value)) };
}

/** A field that is left out of JSON. */
export function omittedFromJson<T>(field: Field<T>): Field<T> {
  return { ...field, toJson: () => undefined };
}

export function list<T>(field: Field<T>): Field<readonly T[]> {
  return {
    write: (writer, values) => {
      writer.uint(values.length);
      for (const value of values) field.write(writer, value);
    },
    read: (reader) => {
      const values: T[] = [];
      for (let left = reader.count(1); left > 0; left -= 1) values.push(field.read(reader));
      return values;
    },
    digest: (h, values) => {
      let hash = h;
      for (const value of values) hash = field.digest(hash, value);
      return hash;
    },
    toJson: (values) => values.map(field.toJson),
  };
}
