/** Makes values large on their way to a store, and short again on their way back, so that histories and trails stay small. */

import { hashText } from '../../../../base/lib/hash.ts';
import type { Operation } from '../../../../base/model/operation.ts';

const FIRST_LETTER = 'a'.charCodeAt(0);
const LETTER_COUNT = 26;
const QUOTED_LENGTH = 40;

/** The added letters follow from the value, and do not compress well. */
function padValue(value: string, size: number): string {
  if (value.length + 1 >= size) return value;
  let [padded, state] = [`${value}.`, hashText(value, 0)];
  while (padded.length < size) {
    state = Math.imul(state, 1_664_525) + 1_013_904_223;
    padded += String.fromCharCode(FIRST_LETTER + ((state >>> 16) % LETTER_COUNT));
  }
  return padded;
}

/** A value that is damaged anywhere becomes one that nobody wrote. */
export function unpadValue(padded: string, size: number | undefined): string {
  if (size === undefined) return padded;
  const value = [padded.slice(0, padded.lastIndexOf('.')), padded].find(
    (one) => padValue(one, size) === padded,
  );
  return value !== undefined && value.length <= QUOTED_LENGTH
    ? value
    : `(${padded.length} bytes, damaged) ${padded.slice(0, QUOTED_LENGTH)}`;
}

export function padOperation(operation: Operation, size: number | undefined): Operation {
  if (size === undefined || !('value' in operation) || operation.value === null) return operation;
  const padded = { ...operation, value: padValue(operation.value, size) };
  return padded.kind === 'cas' && padded.expected !== null
    ? { ...padded, expected: padValue(padded.expected, size) }
    : padded;
}
