/** Some stores return `null` or the empty text for a missing key. This finds such results, and removes their values. */
import type { Json } from '../../lib/json.ts';
import type { History } from './history.ts';
import { outcomeCode } from './history.ts';
import { ABSENT } from './value-table.ts';
import { verbCode } from './verb.ts';

/** Values that stores return for missing keys. */
const commonAbsentValues: readonly Json[] = [null, ''];

/**
 * The results of `get` that mean that the key was missing: results without a value, if there are any; otherwise
 * `null` and the empty text, unless they were also written to a store in which keys are deleted.
 */
export function guessAbsentValues(history: History): readonly Json[] {
  const { size, verb, observed, outcome, written, values } = history;
  const readValues = new Set<number>();
  const writtenValues = new Set<number>();
  let canBeAbsent = false;
  for (let id = 0; id < size; id++) {
    const code = verb[id] ?? 0;
    if (code === verbCode.get && outcome[id] === outcomeCode.ok) readValues.add(observed[id] ?? ABSENT);
    if (written[id] !== ABSENT) writtenValues.add(written[id] ?? ABSENT);
    if (code === verbCode.delete || code === verbCode.create || code === verbCode.update) canBeAbsent = true;
  }
  if (readValues.has(ABSENT)) return [];
  const returnedValues = commonAbsentValues.filter((value) => readValues.has(values.find(value)));
  // The first common value is `null`, which is rarely a value of its own.
  return returnedValues.filter(
    (value, index) => !writtenValues.has(values.find(value)) || (index === 0 && !canBeAbsent),
  );
}

/**
 * Replaces values in `absent` by no value. If such a value was written, a `get` cannot distinguish it from a
 * missing key.
 */
export function removeAbsentValues(history: History, absent: readonly Json[]): History {
  const numbers = new Set(absent.map((value) => history.values.find(value)));
  numbers.delete(ABSENT);
  if (numbers.size === 0) return history;
  const clear = (number: number): number => (numbers.has(number) ? ABSENT : number);
  return { ...history, observed: history.observed.map(clear), written: history.written.map(clear) };
}
