/**
 * Infers the initial values of registers from their first reads, for when the user does not pass `--initial`.
 */
import type { Json } from '../../lib/json.ts';
import { canonicalJson } from '../../lib/json.ts';
import type { History } from './history.ts';
import { NO_RETURN, outcomeCode } from './history.ts';
import type { ValueTable } from './value-table.ts';
import { ABSENT } from './value-table.ts';
import { isReadOnly, verbCode } from './verb.ts';

/** Marks a key whose initial value or first read is unknown. */
const UNKNOWN = -1;

/** Values that registers commonly start with. */
const COMMON_INITIAL_VALUES: readonly Json[] = [0, false, '', [], {}];

/**
 * An uncommon initial value is accepted only if at least this many reads, and this share of the keys, support
 * it. A single read could just as well be an anomaly.
 */
const MIN_READS = 2;
const MIN_SHARE_OF_KEYS = 1 / 4;

export interface InitialValues {
  /** For each key, the `ValueTable` number of its initial value, or `UNKNOWN`. */
  readonly byKey: Int32Array;
  /** One of the initial values, for use in messages. */
  readonly example: Json;
  /** True if there is enough evidence to assume these values. */
  readonly isPlausible: boolean;
}

/**
 * Infers each key's initial value from its first read. The value counts as initial if no write of it was
 * called before the read returned, and no write of any value completed before the read was called.
 * @returns undefined if no initial value is found, or if any key started as null or missing (then all keys
 * are assumed to)
 */
export function guessInitialValues(history: History): InitialValues | undefined {
  const { values } = history;
  const firstReads = findFirstReads(history);
  const firstWriteEnds = findFirstWriteEnds(history);
  const isExplainedByWrite = findReadsExplainedByWrite(history, firstReads);
  const byKey = firstReads.map((firstRead, keyNumber) => {
    if (firstRead === UNKNOWN || isExplainedByWrite[keyNumber] === 1) return UNKNOWN;
    const followsWrite = (firstWriteEnds[keyNumber] ?? NO_RETURN) < (history.call[firstRead] ?? 0);
    return followsWrite ? UNKNOWN : (history.observed[firstRead] ?? ABSENT);
  });
  const beganEmpty = byKey.some(
    (valueNumber) => valueNumber !== UNKNOWN && (values.at(valueNumber) ?? null) === null,
  );
  if (beganEmpty || byKey.every((valueNumber) => valueNumber === UNKNOWN)) return undefined;
  if (hasEnoughEvidence(history, byKey, firstWriteEnds, firstReads))
    return { byKey, example: findExample(byKey, values), isPlausible: true };
  // The uncommon values lack evidence, so fall back to the common ones, if there are any.
  const commonByKey = byKey.map((valueNumber) =>
    isCommonInitialValue(values.at(valueNumber)) ? valueNumber : UNKNOWN,
  );
  const hasCommon = commonByKey.some((valueNumber) => valueNumber !== UNKNOWN);
  return hasCommon
    ? { byKey: commonByKey, example: findExample(commonByKey, values), isPlausible: true }
    : { byKey, example: findExample(byKey, values), isPlausible: false };
}

/** Returns, for each key, the earliest return of a successful write, or `NO_RETURN`. */
function findFirstWriteEnds(history: History): Int32Array {
  const { size, verb, outcome, return: returns } = history;
  const firstWriteEnds = new Int32Array(history.keys.length).fill(NO_RETURN);
  for (let id = 0; id < size; id++) {
    const isSuccessfulWrite = outcome[id] === outcomeCode.ok && !isReadOnly(verb[id] ?? 0);
    if (!isSuccessfulWrite) continue;
    const keyNumber = history.key[id] ?? 0;
    firstWriteEnds[keyNumber] = Math.min(firstWriteEnds[keyNumber] ?? NO_RETURN, returns[id] ?? NO_RETURN);
  }
  return firstWriteEnds;
}

/** Returns, for each key, 1 if a write of the first read's value was called before that read returned. */
function findReadsExplainedByWrite(history: History, firstReads: Int32Array): Uint8Array {
  const { size, key, verb, outcome, observed, written, call, values } = history;
  const isExplained = new Uint8Array(firstReads.length);
  for (let id = 0; id < size; id++) {
    if (isReadOnly(verb[id] ?? 0)) continue;
    const keyNumber = key[id] ?? 0;
    const firstRead = firstReads[keyNumber] ?? UNKNOWN;
    const wroteReadValue = written[id] === observed[firstRead];
    const beganBeforeReadReturned = (call[id] ?? 0) < (history.return[firstRead] ?? 0);
    if (!wroteReadValue || !beganBeforeReadReturned) continue;
    // A failed write still counts as the source (so that the read is reported as an anomaly), unless the
    // value is a common initial value.
    if (outcome[id] === outcomeCode.failed && isCommonInitialValue(values.at(written[id] ?? ABSENT)))
      continue;
    isExplained[keyNumber] = 1;
  }
  return isExplained;
}

function findExample(byKey: Int32Array, values: ValueTable): Json {
  return values.at(byKey.find((valueNumber) => valueNumber !== UNKNOWN) ?? ABSENT) ?? null;
}

export function isCommonInitialValue(value: Json | undefined): boolean {
  return (
    value !== undefined &&
    COMMON_INITIAL_VALUES.some((commonValue) => canonicalJson(commonValue) === canonicalJson(value))
  );
}

/**
 * Returns true if all the inferred values are common, or if enough reads and keys support the uncommon ones.
 */
function hasEnoughEvidence(
  { size, verb, outcome, key, observed, call, values }: History,
  byKey: Int32Array,
  firstWriteEnds: Int32Array,
  firstReads: Int32Array,
): boolean {
  const uncommonValues = byKey.filter(
    (valueNumber) => valueNumber !== UNKNOWN && !isCommonInitialValue(values.at(valueNumber)),
  );
  if (uncommonValues.length === 0) return true;
  const readKeyCount = firstReads.filter((firstRead) => firstRead !== UNKNOWN).length;
  if (uncommonValues.length < MIN_SHARE_OF_KEYS * readKeyCount) return false;
  let supportingReadCount = 0;
  for (let id = 0; id < size && supportingReadCount < MIN_READS; id++) {
    const keyNumber = key[id] ?? 0;
    const sawInitialValue =
      observed[id] === byKey[keyNumber] && (call[id] ?? 0) < (firstWriteEnds[keyNumber] ?? NO_RETURN);
    if (sawInitialValue && outcome[id] === outcomeCode.ok && isReadOnly(verb[id] ?? 0)) supportingReadCount++;
  }
  return supportingReadCount >= MIN_READS;
}

/**
 * Returns an equivalent history in which every key starts with the value numbered `sharedValue`. Within each
 * key, that value is swapped with the key's own initial value. Keys are checked independently, so verdicts do
 * not change.
 */
export function alignInitialValues(history: History, byKey: Int32Array, sharedValue: number): History {
  if (byKey.every((value) => value === UNKNOWN || value === sharedValue)) return history;
  const align = (value: number, id: number): number => {
    const initialValue = byKey[history.key[id] ?? 0] ?? UNKNOWN;
    if (initialValue === UNKNOWN) return value;
    if (value === initialValue) return sharedValue;
    return value === sharedValue ? initialValue : value;
  };
  return { ...history, observed: history.observed.map(align), written: history.written.map(align) };
}

/**
 * Returns, for each key, the ID of the successful read or compare-and-set that returned first, or `UNKNOWN`.
 */
function findFirstReads(history: History): Int32Array {
  const { verb, outcome, return: returns } = history;
  const firstReads = new Int32Array(history.keys.length).fill(UNKNOWN);
  for (let id = 0; id < history.size; id++) {
    const code = verb[id] ?? 0;
    const observesValue = isReadOnly(code) || code === verbCode.cas;
    if (outcome[id] !== outcomeCode.ok || !observesValue) continue;
    const keyNumber = history.key[id] ?? 0;
    const previousRead = firstReads[keyNumber] ?? UNKNOWN;
    if (previousRead === UNKNOWN || (returns[id] ?? 0) < (returns[previousRead] ?? 0))
      firstReads[keyNumber] = id;
  }
  return firstReads;
}
