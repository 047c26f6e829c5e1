/** Guesses what the registers held before the first write, for histories that do not say. */
import type { Json } from '../../lib/json.ts';
import { canonicalText } from '../../lib/json.ts';
import type { History } from './history.ts';
import { NO_RETURN, outcomeCode } from './history.ts';
import type { ValueTable } from './value-table.ts';
import { ABSENT } from './value-table.ts';
import { isReadOnly, verbCode } from './verb.ts';

/** Stands for an initial value or a read that the history does not show. */
const UNKNOWN = -1;

/** Common initial values of registers. */
const commonValues: readonly Json[] = [0, false, '', [], {}];

/**
 * An uncommon initial value is only assumed if this many reads and this share of the keys show one. A single read
 * may just as well be an anomaly.
 */
const MIN_READS = 2;
const MIN_SHARE_OF_KEYS = 1 / 4;

export interface InitialValues {
  /** For each key, the number of its initial value; `UNKNOWN` if the history does not show it. */
  readonly byKey: Int32Array;
  /** The first of these values, for messages. */
  readonly example: Json;
  /** Whether enough reads show these values. */
  readonly isProven: boolean;
}

/**
 * Finds the initial value of each key, if only that explains its first result: the value was read before any
 * write of it was called, and before any write had ended. Undefined if no key has one, or if one began with
 * null or nothing, since then all did.
 */
export function guessInitialValues(history: History): InitialValues | undefined {
  const firstReads = findFirstReads(history);
  const { observed, values } = history;
  const isExplained = new Uint8Array(firstReads.length);
  // For each key, the end of the first write that returned.
  const firstWriteEnds = new Int32Array(firstReads.length).fill(NO_RETURN);
  for (let id = 0; id < history.size; id++) {
    const key = history.key[id] ?? 0;
    if (isReadOnly(history.verb[id] ?? 0)) continue;
    const end = history.return[id] ?? NO_RETURN;
    if (history.outcome[id] === outcomeCode.ok)
      firstWriteEnds[key] = Math.min(firstWriteEnds[key] ?? NO_RETURN, end);
    const firstRead = firstReads[key] ?? UNKNOWN;
    const isSource =
      history.written[id] === observed[firstRead] &&
      (history.call[id] ?? 0) < (history.return[firstRead] ?? 0);
    // The value of a failed write was probably not there before. Only a common initial value may have been.
    const isLikelySource =
      history.outcome[id] !== outcomeCode.failed ||
      !isCommonInitialValue(values.at(observed[firstRead] ?? 0));
    if (isSource && isLikelySource) isExplained[key] = 1;
  }
  const byKey = firstReads.map((firstRead, key) =>
    firstRead === UNKNOWN ||
    isExplained[key] === 1 ||
    (firstWriteEnds[key] ?? NO_RETURN) < (history.call[firstRead] ?? 0)
      ? UNKNOWN
      : (observed[firstRead] ?? ABSENT),
  );
  const beganEmpty = byKey.some((number) => number !== UNKNOWN && (values.at(number) ?? null) === null);
  if (beganEmpty || byKey.every((number) => number === UNKNOWN)) return undefined;
  if (isProven(history, { byKey, firstWriteEnds, firstReads }))
    return { byKey, example: findExample(byKey, values), isProven: true };
  const common = byKey.map((number) => (isCommonInitialValue(values.at(number)) ? number : UNKNOWN));
  const hasCommon = common.some((number) => number !== UNKNOWN);
  return hasCommon
    ? { byKey: common, example: findExample(common, values), isProven: true }
    : { byKey, example: findExample(byKey, values), isProven: false };
}

function findExample(byKey: Int32Array, values: ValueTable): Json {
  return values.at(byKey.find((number) => number !== UNKNOWN) ?? ABSENT) ?? null;
}

/** Whether this is a common initial value. */
export function isCommonInitialValue(value: Json | undefined): boolean {
  return (
    value !== undefined &&
    commonValues.some((commonValue) => canonicalText(commonValue) === canonicalText(value))
  );
}

/** Whether these initial values are common, or shown by enough reads and keys. */
function isProven(
  { size, verb, outcome, key, observed, call, values }: History,
  {
    byKey,
    firstWriteEnds,
    firstReads,
  }: { readonly byKey: Int32Array; readonly firstWriteEnds: Int32Array; readonly firstReads: Int32Array },
): boolean {
  const uncommonValues = byKey.filter(
    (number) => number !== UNKNOWN && !isCommonInitialValue(values.at(number)),
  );
  if (uncommonValues.length === 0) return true;
  const keysWithReads = firstReads.filter((firstRead) => firstRead !== UNKNOWN).length;
  if (uncommonValues.length < MIN_SHARE_OF_KEYS * keysWithReads) return false;
  let reads = 0;
  for (let id = 0; id < size && reads < MIN_READS; id++) {
    const keyNumber = key[id] ?? 0;
    const isFirst =
      observed[id] === byKey[keyNumber] && (call[id] ?? 0) < (firstWriteEnds[keyNumber] ?? NO_RETURN);
    if (isFirst && outcome[id] === outcomeCode.ok && isReadOnly(verb[id] ?? 0)) reads++;
  }
  return reads >= MIN_READS;
}

/**
 * The same history for registers that all begin with the value numbered `common`: in each key that value and
 * its own initial value are swapped. This changes no verdict, since keys are checked separately.
 */
export function alignInitialValues(history: History, byKey: Int32Array, common: number): History {
  if (byKey.every((value) => value === UNKNOWN || value === common)) return history;
  const align = (number: number, id: number): number => {
    const initialValue = byKey[history.key[id] ?? 0] ?? UNKNOWN;
    if (initialValue === UNKNOWN) return number;
    if (number === initialValue) return common;
    return number === common ? initialValue : number;
  };
  return { ...history, observed: history.observed.map(align), written: history.written.map(align) };
}

/** For each key, the read or compare-and-set that returned first; `UNKNOWN` if there is none. */
function findFirstReads(history: History): Int32Array {
  const { verb, key, outcome, return: returns } = history;
  const firstReads = new Int32Array(history.keys.length).fill(UNKNOWN);
  for (let id = 0; id < history.size; id++) {
    const code = verb[id] ?? 0;
    if (outcome[id] !== outcomeCode.ok || !(isReadOnly(code) || code === verbCode.cas)) continue;
    const keyNumber = key[id] ?? 0;
    const previousRead = firstReads[keyNumber] ?? UNKNOWN;
    if (previousRead === UNKNOWN || (returns[id] ?? 0) < (returns[previousRead] ?? 0))
      firstReads[keyNumber] = id;
  }
  return firstReads;
}
