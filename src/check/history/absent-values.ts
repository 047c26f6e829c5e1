/**
 * Some stores return `null` or `''` for a missing key. These functions detect that and substitute `ABSENT`.
 */
import type { Json } from '../../lib/json.ts';
import type { History } from './history.ts';
import { outcomeCode } from './history.ts';
import { ABSENT } from './value-table.ts';
import { verbCode } from './verb.ts';

/** Values that stores return for missing keys. */
const commonAbsentValues: readonly Json[] = [null, ''];

/**
 * Infers which `get` results mean "key not found". If any `get` returned no value at all, no other result
 * does. Otherwise `null` and `''` qualify if they were read but never written. In a history without deletes,
 * creates or updates, the first of the two that was read qualifies even if it was also written.
 */
export function guessAbsentValues(history: History): readonly Json[] {
  const { size, verb, observed, outcome, written, values } = history;
  const readValues = new Set<number>();
  const writtenValues = new Set<number>();
  let hasPresenceVerbs = false;
  for (let id = 0; id < size; id++) {
    const code = verb[id] ?? 0;
    if (code === verbCode.get && outcome[id] === outcomeCode.ok) readValues.add(observed[id] ?? ABSENT);
    if (written[id] !== ABSENT) writtenValues.add(written[id] ?? ABSENT);
    if (code === verbCode.delete || code === verbCode.create || code === verbCode.update)
      hasPresenceVerbs = true;
  }
  if (readValues.has(ABSENT)) return [];
  const returnedValues = commonAbsentValues.filter((value) => readValues.has(values.find(value)));
  // The second condition: where keys are never deleted or created, a write of the first value that was read
  // counts as clearing the key.
  return returnedValues.filter(
    (value, index) => !writtenValues.has(values.find(value)) || (index === 0 && !hasPresenceVerbs),
  );
}

/**
 * Returns a copy of the history with every value in `absent` replaced by `ABSENT`. Writes are replaced too,
 * because a `get` cannot tell such a value from a missing key.
 */
export function removeAbsentValues(history: History, absent: readonly Json[]): History {
  const absentNumbers = new Set(absent.map((value) => history.values.find(value)));
  absentNumbers.delete(ABSENT);
  if (absentNumbers.size === 0) return history;
  const clear = (valueNumber: number): number => (absentNumbers.has(valueNumber) ? ABSENT : valueNumber);
  return { ...history, observed: history.observed.map(clear), written: history.written.map(clear) };
}
