/** Some stores return `null` or `''` for a missing key. `judgeRegisters` replaces these with `ABSENT`. */
import type { Json } from '../../base/lib/json.ts';
import { type History, outcomeCode } from './history.ts';
import { ABSENT } from './value-table.ts';
import { verbCode } from './verb.ts';

/** Values that stores return for missing keys, the likelier one first. */
const COMMON_ABSENT_VALUES: readonly Json[] = [null, ''];

/**
 * Infers which `get` results mean "key not found": `null` and `''`, if they were read but never written. If
 * any `get` returned no value at all, that is how this store says it, and no other result qualifies.
 */
export function guessAbsentValues(history: History): readonly Json[] {
  const { size, verb, observed, outcome, written, values } = history;
  const readNumbers = new Set<number>();
  const writtenNumbers = new Set<number>();
  let dependsOnExistence = false;
  for (let id = 0; id < size; id++) {
    const code = verb[id] ?? 0;
    if (code === verbCode.get && outcome[id] === outcomeCode.ok) readNumbers.add(observed[id] ?? ABSENT);
    if (written[id] !== ABSENT) writtenNumbers.add(written[id] ?? ABSENT);
    if (code === verbCode.delete || code === verbCode.create || code === verbCode.update)
      dependsOnExistence = true;
  }
  if (readNumbers.has(ABSENT)) return [];
  const candidates = COMMON_ABSENT_VALUES.filter((value) => readNumbers.has(values.find(value)));
  // A store without deletes, creates or updates can clear a key only by writing its "not found" value. There,
  // the likeliest candidate qualifies even if it was written.
  const clearingValue = dependsOnExistence ? undefined : candidates[0];
  return candidates.filter((value) => value === clearingValue || !writtenNumbers.has(values.find(value)));
}

/**
 * Returns a copy of the history with every value in `absent` replaced by `ABSENT`. Writes are replaced too,
 * because a `get` cannot tell such a value from a missing key.
 */
export function markAbsentValues(history: History, absent: readonly Json[]): History {
  const absentNumbers = new Set(absent.map((value) => history.values.find(value)));
  // `find` returns `ABSENT` for a value that the history does not contain.
  absentNumbers.delete(ABSENT);
  if (absentNumbers.size === 0) return history;
  const clear = (valueNumber: number): number => (absentNumbers.has(valueNumber) ? ABSENT : valueNumber);
  return { ...history, observed: history.observed.map(clear), written: history.written.map(clear) };
}
