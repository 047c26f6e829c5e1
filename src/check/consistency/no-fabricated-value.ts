import type { Json } from '../../base/lib/json.ts';
import { type History, outcomeCode } from '../history/history.ts';
import { ABSENT } from '../history/value-table.ts';
import { verbCode } from '../history/verb.ts';
import { findInitialNumber } from '../specification/register.ts';
import { broken, createHistoryWitness, type HistoryWitness, holds, type Verdict } from '../verdict.ts';

/**
 * Checks that every observed value is either the initial value or was written to the same key by an operation
 * that did not fail and was called before the observer returned. Skips strings on keys with appends, since
 * they have no single writer.
 * @param initial the initial value of registers; store keys start out missing
 */
export function checkNoFabricatedValue(history: History, initial: Json = null): Verdict<HistoryWitness> {
  const { size, key, verb, observed, written, outcome, values, call } = history;
  const initialValueId = findInitialNumber(history, initial);
  // Pack each (key, value) pair as `key * valueIdLimit + value`, which is a faster map key than a string.
  const valueIdLimit = values.size + 1;
  const firstWriteCalls = new Map<number, number>();
  const keysWithAppends = new Set<number>();
  for (let id = 0; id < size; id++) {
    if (verb[id] === verbCode.append) keysWithAppends.add(key[id] ?? 0);
    if (outcome[id] === outcomeCode.failed || written[id] === ABSENT) continue;
    const keyValueIndex = (key[id] ?? 0) * valueIdLimit + (written[id] ?? 0);
    // Operations are in call order, so the first entry is the earliest call.
    if (!firstWriteCalls.has(keyValueIndex)) firstWriteCalls.set(keyValueIndex, call[id] ?? 0);
  }
  for (let id = 0; id < size; id++) {
    const value = observed[id] ?? ABSENT;
    if (outcome[id] !== outcomeCode.ok || value === ABSENT || value === initialValueId) continue;
    if (keysWithAppends.has(key[id] ?? 0) && typeof values.at(value) === 'string') continue;
    const firstWriteCall = firstWriteCalls.get((key[id] ?? 0) * valueIdLimit + value);
    if (firstWriteCall !== undefined && firstWriteCall < (history.return[id] ?? 0)) continue;
    return broken(createHistoryWitness(history, 'it observed a value that no operation had stored', [id]));
  }
  return holds;
}
