/** Codecs for primitive values. Each `Field` defines a type's binary encoding, its hash and its JSON form. */
import { hashText, mixHash } from '../lib/hash.ts';
import type { Field } from './field.ts';

/** An integer from 0 to 2^53 − 1. Only its low 32 bits enter the hash. */
export const uint: Field<number> = {
  write: (writer, value) => writer.uint(value),
  read: (reader) => reader.uint(),
  digest: mixHash,
  toJson: (value) => value,
};

export const int32: Field<number> = {
  write: (writer, value) => writer.int32(value),
  read: (reader) => reader.int32(),
  digest: mixHash,
  toJson: (value) => value,
};

export const text: Field<string> = {
  write: (writer, value) => writer.text(value),
  read: (reader) => reader.text(),
  digest: (hash, value) => hashText(value, hash),
  toJson: (value) => value,
};

export const flag: Field<boolean> = {
  write: (writer, value) => writer.byte(value ? 1 : 0),
  read: (reader) => {
    const byte = reader.byte();
    return byte > 1 ? reader.refuse(`a flag is ${byte}, expected 0 or 1`) : byte === 1;
  },
  digest: (hash, value) => mixHash(hash, value ? 1 : 0),
  toJson: (value) => value,
};

/** For an optional property that is either `true` or absent. */
export const trueIfPresent: Field<true> = {
  write: (writer) => writer.byte(1),
  read: (reader) => reader.byte() === 1 || reader.refuse('a flag that must be 1 has another value'),
  digest: (hash) => mixHash(hash, 1),
  toJson: (value) => value,
};

/** A string enum, encoded as its index in `values`. Only append to the list, or existing encodings change. */
export function oneOf<const Value extends string>(values: readonly Value[]): Field<Value> {
  return {
    write: (writer, value) => writer.byte(values.indexOf(value)),
    read: (reader) => {
      const byte = reader.byte();
      return values[byte] ?? reader.refuse(`unknown enum index ${byte}`);
    },
    // Counts from 1, which keeps it apart from the 0 that `maybe` hashes for a missing value.
    digest: (hash, value) => mixHash(hash, values.indexOf(value) + 1),
    toJson: (value) => value,
  };
}

/**
 * Restricts a field to a subtype. Reading fails for values that `isAllowed` rejects.
 * @param allowedValues describes the valid values in the error message
 */
export function narrow<General, T extends General>(
  field: Field<General>,
  isAllowed: (value: General) => value is T,
  allowedValues: string,
): Field<T> {
  return {
    ...field,
    read: (reader) => {
      const value = field.read(reader);
      return isAllowed(value) ? value : reader.refuse(`not ${allowedValues}: ${String(value)}`);
    },
  };
}

export const positiveInt = narrow(uint, (value): value is number => value >= 1, 'a number above 0');
