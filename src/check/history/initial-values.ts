/** Guesses the initial values of registers from their first reads, if the user does not pass `--initial`. */
import { canonicalJson, type Json } from '../../base/lib/json.ts';
import { isPresent } from '../json-shapes.ts';
import { type History, NO_RETURN, outcomeCode } from './history.ts';
import { ABSENT } from './value-table.ts';
import { isReadOnly, verbCode } from './verb.ts';

/** The value number of a key whose initial value is unknown. */
const UNKNOWN = -1;
/** The first read of a key that is never read. */
const NO_READ = -1;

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
 * Guesses each key's initial value from its first read. Returns undefined if none is found, or if any key
 * started as null or missing (then all keys are assumed to).
 */
export function guessInitialValues(history: History): InitialValues | undefined {
  const { values } = history;
  const firstReads = findFirstReads(history);
  const firstWriteEnds = findFirstWriteEnds(history);
  const byKey = findUnwrittenValues(history, firstReads, firstWriteEnds);
  const isKnown = (valueNumber: number): boolean => valueNumber !== UNKNOWN;
  const knownValues = byKey.filter(isKnown);
  if (knownValues.length === 0 || knownValues.some((number) => !isPresent(values.at(number))))
    return undefined;

  const toResult = (numbers: Int32Array, isPlausible: boolean): InitialValues => {
    return { byKey: numbers, example: values.at(numbers.find(isKnown) ?? ABSENT) ?? null, isPlausible };
  };
  if (hasEnoughEvidence(history, byKey, firstWriteEnds, firstReads)) return toResult(byKey, true);
  // The uncommon values lack evidence, so fall back to the common ones, if there are any.
  const commonByKey = byKey.map((number) => (isCommonInitialValue(values.at(number)) ? number : UNKNOWN));
  return commonByKey.some(isKnown) ? toResult(commonByKey, true) : toResult(byKey, false);
}

/** Returns, for each key, the ID of the successful read or compare-and-set that returned first. */
function findFirstReads(history: History): Int32Array {
  const { verb, outcome, return: returns } = history;
  const firstReads = new Int32Array(history.keys.length).fill(NO_READ);
  for (let id = 0; id < history.size; id++) {
    const code = verb[id] ?? 0;
    const observesValue = isReadOnly(code) || code === verbCode.cas;
    if (outcome[id] !== outcomeCode.ok || !observesValue) continue;
    const keyIndex = history.key[id] ?? 0;
    const previousRead = firstReads[keyIndex] ?? NO_READ;
    if (previousRead === NO_READ || (returns[id] ?? 0) < (returns[previousRead] ?? 0))
      firstReads[keyIndex] = id;
  }
  return firstReads;
}

/** Returns, for each key, the earliest return of a successful write, or `NO_RETURN`. */
function findFirstWriteEnds(history: History): Int32Array {
  const { size, verb, outcome, return: returns } = history;
  const firstWriteEnds = new Int32Array(history.keys.length).fill(NO_RETURN);
  for (let id = 0; id < size; id++) {
    const isSuccessfulWrite = outcome[id] === outcomeCode.ok && !isReadOnly(verb[id] ?? 0);
    if (!isSuccessfulWrite) continue;
    const keyIndex = history.key[id] ?? 0;
    firstWriteEnds[keyIndex] = Math.min(firstWriteEnds[keyIndex] ?? NO_RETURN, returns[id] ?? NO_RETURN);
  }
  return firstWriteEnds;
}

/**
 * Returns, for each key, the value of its first read. It is `UNKNOWN` if some write completed before the read
 * was called, or a write of that value was called before the read returned.
 */
function findUnwrittenValues(
  history: History,
  firstReads: Int32Array,
  firstWriteEnds: Int32Array,
): Int32Array {
  const { size, key, verb, outcome, observed, written, call, values } = history;
  const byKey = firstReads.map((firstRead, keyIndex) => {
    if (firstRead === NO_READ || (firstWriteEnds[keyIndex] ?? NO_RETURN) < (call[firstRead] ?? 0))
      return UNKNOWN;
    return observed[firstRead] ?? ABSENT;
  });
  for (let id = 0; id < size; id++) {
    const keyIndex = key[id] ?? 0;
    if (written[id] !== byKey[keyIndex] || isReadOnly(verb[id] ?? 0)) continue;
    if ((call[id] ?? 0) >= (history.return[firstReads[keyIndex] ?? 0] ?? 0)) continue;
    // A failed write still counts as the source (so that the read is reported as an anomaly), unless the
    // value is a common initial value.
    if (outcome[id] !== outcomeCode.failed || !isCommonInitialValue(values.at(written[id] ?? ABSENT)))
      byKey[keyIndex] = UNKNOWN;
  }
  return byKey;
}

export function isCommonInitialValue(value: Json | undefined): boolean {
  return (
    value !== undefined &&
    COMMON_INITIAL_VALUES.some((commonValue) => canonicalJson(commonValue) === canonicalJson(value))
  );
}

/** Returns true if all guessed values are common, or if enough reads and keys support the uncommon ones. */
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
  const readKeyCount = firstReads.filter((firstRead) => firstRead !== NO_READ).length;
  if (uncommonValues.length < MIN_SHARE_OF_KEYS * readKeyCount) return false;
  let supportingReadCount = 0;
  for (let id = 0; id < size && supportingReadCount < MIN_READS; id++) {
    const keyIndex = key[id] ?? 0;
    const sawInitialValue =
      observed[id] === byKey[keyIndex] && (call[id] ?? 0) < (firstWriteEnds[keyIndex] ?? NO_RETURN);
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
