import { absorb, hashText } from '../../lib/hash.ts';
import type { Field } from './field.ts';

/** An integer from 0 to 2^53 − 1. */
export const uint: Field<number> = {
  write: (writer, value) => writer.uint(value),
  read: (reader) => reader.uint(),
  digest: absorb,
  toJson: (value) => value,
};

export const int32: Field<number> = {
  write: (writer, value) => writer.int32(value),
  read: (reader) => reader.int32(),
  digest: absorb,
  toJson: (value) => value,
};

export const text: Field<string> = {
  write: (writer, value) => writer.text(value),
  read: (reader) => reader.text(),
  digest: (h, value) => hashText(value, h),
  toJson: (value) => value,
};

export const flag: Field<boolean> = {
  write: (writer, value) => writer.byte(value ? 1 : 0),
  read: (reader) => {
    const byte = reader.byte();
    return byte > 1 ? reader.refuse(`a flag is ${byte}`) : byte === 1;
  },
  digest: (h, value) => absorb(h, value ? 1 : 0),
  toJson: (value) => value,
};

/** For an optional property whose only value is `true`. */
export const trueIfPresent: Field<true> = {
  write: (writer) => writer.byte(1),
  read: (reader) => reader.byte() === 1 || reader.refuse('not true'),
  digest: (h) => absorb(h, 1),
  toJson: (value) => value,
};

/** One of several words, stored by its index: add new ones at the end. */
export function oneOf<const Word extends string>(words: readonly Word[]): Field<Word> {
  return {
    write: (writer, word) => writer.byte(words.indexOf(word)),
    read: (reader) => {
      const byte = reader.byte();
      return words[byte] ?? reader.refuse(`there is no word ${byte}`);
    },
    digest: (h, word) => absorb(h, words.indexOf(word) + 1),
    toJson: (word) => word,
  };
}

/**
 * Restricts a field to some of its values: `check` refuses the others when they are read.
 * @param allowedValues the allowed values, for the message
 */
export function narrow<General, T extends General>(
  field: Field<General>,
  check: (value: General) => value is T,
  allowedValues: string,
): Field<T> {
  return {
    ...field,
    read: (reader) => {
      const value = field.read(reader);
      return check(value) ? value : reader.refuse(`not ${allowedValues}: ${String(value)}`);
    },
  };
}

export const atLeastOne = narrow(uint, (value): value is number => value >= 1, 'a number above 0');
