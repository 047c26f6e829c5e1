/** Checks register and key-value histories for linearizability and names the anomaly, for `judgeEvents`. */
import { canonicalJson, type Json } from '../base/lib/json.ts';
import { guessAbsentValues, markAbsentValues } from './history/absent-values.ts';
import { clientOperationAt } from './history/client-operations.ts';
import type { EventTable } from './history/event-table.ts';
import { type History, type Operation, operationAt, outcomeCode } from './history/history.ts';
import { HistoryError } from './history/history-error.ts';
import { alignInitialValues, guessInitialValues } from './history/initial-values.ts';
import type { PairedEvents } from './history/pair-events.ts';
import { toHistory } from './history/to-history.ts';
import { ABSENT } from './history/value-table.ts';
import { isReadVerb, MISMATCH, verbCode } from './history/verb.ts';
import { isPresent } from './json-shapes.ts';
import type { ModelName } from './judge-model.ts';
import type { CheckOptions, HistoryCheckResult, HistoryCheckVerdict } from './judged-events.ts';
import { addLongestOrder, checkLinearizable } from './linearizable/check.ts';
import type { ClientOperation } from './operation.ts';
import type { HistoryWitness } from './verdict.ts';

const VERBS_BY_MODEL: Readonly<Partial<Record<ModelName, readonly string[]>>> = {
  register: ['read', 'write'],
  'cas-register': ['read', 'write', 'cas'],
  kv: ['get', 'put', 'append', 'cas', 'delete', 'create', 'update'],
};

/**
 * Returns true if `judgeRegisters` supports this model and these verbs. It works on typed-array columns,
 * which take a tenth of the time and memory of one object per operation.
 */
export function canJudgeAsRegisters(model: ModelName, verbs: readonly string[]): boolean {
  return verbs.every((verb) => VERBS_BY_MODEL[model]?.includes(verb));
}

/**
 * Checks a register or key-value history in up to two passes. The first pass ignores failed compare-and-sets.
 * If it succeeds and strict mode is on, the second pass also treats each failed compare-and-set as proof that
 * the key did not hold the expected value.
 * @param notes receives one sentence for each assumption made about the history
 */
export function judgeRegisters(
  table: EventTable,
  pairs: PairedEvents,
  options: CheckOptions,
  notes: string[],
): Pick<HistoryCheckResult, 'operations' | 'keys' | 'verdict'> {
  const recorded = resolveAbsentValues(toHistory(table, pairs), options, notes);
  const { history, initial } = resolveInitialValues(recorded, options, notes);
  const counts = { operations: recorded.size, keys: recorded.keys.length };
  const toVerdict = (checked: History, witness: HistoryWitness) =>
    toBrokenVerdict(addLongestOrder(checked, witness, initial), recorded, table, pairs);

  const lenientHistory = withIdempotentDeletes(history);
  const lenientVerdict = checkLinearizable(lenientHistory, { initial });
  if (lenientVerdict.kind === 'undecided')
    return { ...counts, verdict: { kind: 'undecided', why: lenientVerdict.reason } };
  if (lenientVerdict.kind === 'broken')
    return { ...counts, verdict: relabelIfStaleRead(toVerdict(lenientHistory, lenientVerdict.witness)) };

  // Strict mode is the default for formats that tell a refused `cas` from one that hit an error.
  const isStrict = options.strictCas ?? table.hasValuesInFailures;
  const strictHistory = isStrict ? withMismatches(lenientHistory, table, pairs) : undefined;
  if (strictHistory === undefined) return { ...counts, verdict: { kind: 'holds' } };
  const strictVerdict = checkLinearizable(strictHistory, { initial });
  // If the strict pass runs out of budget, the verdict of the first pass stands.
  if (strictVerdict.kind !== 'broken') return { ...counts, verdict: { kind: 'holds' } };
  notes.push('a failed cas is assumed to have found another value (--no-strict-cas ignores failed ones)');
  return { ...counts, verdict: { ...toVerdict(strictHistory, strictVerdict.witness), ...FAILED_CAS } };
}

type BrokenVerdict = Extract<HistoryCheckVerdict, { kind: 'broken' }>;

/**
 * Converts a witness to a verdict. The witness comes from a rewritten history, so its operations are looked
 * up again by ID, to show them as they were recorded.
 */
function toBrokenVerdict(
  witness: HistoryWitness,
  history: History,
  table: EventTable,
  pairs: PairedEvents,
): BrokenVerdict {
  const { anomaly = 'not linearizable', why, operations, longest = [] } = witness;
  const toRow = ({ id }: Operation) => operationAt(history, id);
  const toClientOperation = ({ id }: Operation) => clientOperationAt(table, pairs, id);
  return {
    kind: 'broken',
    anomaly,
    why,
    operations: operations.map(toClientOperation),
    longest: longest.map(toClientOperation),
    rows: { operations: operations.map(toRow), longest: longest.map(toRow) },
  };
}

const FAILED_CAS = {
  anomaly: 'failed compare-and-set',
  why: 'a compare-and-set failed, though the value that it expected was there',
};

function relabelIfStaleRead(verdict: BrokenVerdict): BrokenVerdict {
  const why = explainStaleRead(verdict.operations);
  return why === undefined ? verdict : { ...verdict, anomaly: 'stale read', why };
}

/** Replaces the values that mean "key not found" with `ABSENT`. Guesses them unless the option names one. */
function resolveAbsentValues(history: History, { absent }: CheckOptions, notes: string[]): History {
  if (history.family === 'register') return history;
  if (absent !== undefined) return markAbsentValues(history, [absent]);
  const absentValues = guessAbsentValues(history);
  notes.push(
    ...absentValues.map((value) => `${canonicalJson(value)} from a get is assumed to mean a missing key`),
  );
  return markAbsentValues(history, absentValues);
}

interface HistoryWithInitial {
  /** Rewritten, if necessary, so that every register starts with `initial`. */
  readonly history: History;
  readonly initial: Json;
}

/**
 * Takes the initial values from the options, or else guesses them. A store with only gets and puts whose keys
 * have initial values is treated as a set of registers.
 */
function resolveInitialValues(
  history: History,
  { initial, absent }: CheckOptions,
  notes: string[],
): HistoryWithInitial {
  const isStore = history.family === 'store';
  // In a store, an initial value of null means that keys start out missing.
  if (isStore && initial === null) return { history, initial };
  if (isStore && history.verb.some((code) => code !== verbCode.get && code !== verbCode.put)) {
    if (initial === undefined) return { history, initial: null };
    // The problem concerns the whole history, so report it at line 1.
    throw new HistoryError(
      1,
      'an initial value needs registers, or a store with only gets and puts; omit it',
    );
  }
  // A register is never missing, so its "not found" value is just its initial value.
  const givenValue = initial === undefined && !isStore ? absent : initial;
  if (givenValue === undefined) return applyGuessedInitialValues(history, notes);
  return { history: { ...history, family: 'register' }, initial: givenValue };
}

function applyGuessedInitialValues(history: History, notes: string[]): HistoryWithInitial {
  const guess = guessInitialValues(history);
  if (guess === undefined) return { history, initial: null };
  const example = canonicalJson(guess.example);
  if (!guess.isPlausible) {
    notes.push(`a first read found ${example}; if it was there before, say so (--initial ${example})`);
    return { history, initial: null };
  }
  const aligned = alignInitialValues(history, guess.byKey, history.values.find(guess.example));
  const assumption =
    aligned === history
      ? `every key is assumed to start as ${example}, which the first reads found`
      : 'each key is assumed to start with the value that its first read found';
  notes.push(`${assumption} (--initial null starts them empty)`);
  return { history: { ...aligned, family: 'register' }, initial: guess.example };
}

/** Rewrites each delete as a put of `ABSENT`, so that deleting a missing key is legal, as in most stores. */
function withIdempotentDeletes(history: History): History {
  if (!history.verb.includes(verbCode.delete)) return history;
  const isDelete = (id: number): boolean => history.verb[id] === verbCode.delete;
  return {
    ...history,
    verb: history.verb.map((code, id) => (isDelete(id) ? verbCode.put : code)),
    written: history.written.map((value, id) => (isDelete(id) ? ABSENT : value)),
  };
}

/**
 * Rewrites failed compare-and-sets as successful `MISMATCH` operations, which assert that the key did not
 * hold the expected value. Skips a failure whose completion does not echo the call's value (an error, not a
 * refusal), and a failure that expected null (a register may start with any value).
 * @returns undefined if nothing was rewritten
 */
function withMismatches(
  history: History,
  table: EventTable,
  { callRows, endRows }: PairedEvents,
): History | undefined {
  const verb = history.verb.slice();
  const outcome = history.outcome.slice();
  let mismatchCount = 0;
  for (let id = 0; id < history.size; id++) {
    if (verb[id] !== verbCode.cas || outcome[id] !== outcomeCode.failed) continue;
    const callRow = callRows[id] ?? 0;
    const endRow = endRows[id] ?? 0;
    // The table stores the `from` and `to` of a `cas` in its columns `pairFirst` and `value`.
    const echoesCall =
      table.pairFirst[endRow] === table.pairFirst[callRow] && table.value[endRow] === table.value[callRow];
    const expectedValue = history.values.at(history.observed[id] ?? ABSENT);
    if (!echoesCall || !isPresent(expectedValue)) continue;
    verb[id] = MISMATCH;
    outcome[id] = outcomeCode.ok;
    mismatchCount++;
  }
  return mismatchCount === 0 ? undefined : { ...history, verb, outcome };
}

/**
 * Looks for a stale read among the operations of a witness: a read that returned a value after another value
 * had definitely replaced it. Returns a one-sentence explanation, or undefined if there is no stale read.
 */
function explainStaleRead(witness: readonly ClientOperation[]): string | undefined {
  // An append's resulting value depends on the previous value, so values cannot be compared directly.
  if (witness.some(({ f }) => f === 'append')) return undefined;
  for (const read of witness) {
    if (!isSuccessfulRead(read)) continue;
    const readValue = formatValue(read.output);
    const sources = witness.filter(
      (operation) => operation.outcome !== 'failed' && formatWrittenValue(operation) === readValue,
    );
    const newerOperation = witness.find(
      (operation) =>
        operation.outcome === 'ok' &&
        (operation.return ?? Number.POSITIVE_INFINITY) < read.call &&
        formatValueAfter(operation) !== readValue &&
        sources.every((source) => (source.return ?? Number.POSITIVE_INFINITY) < operation.call),
    );
    const replacement = newerOperation === undefined ? undefined : formatValueAfter(newerOperation);
    if (replacement !== undefined)
      return `a read returned ${readValue} after ${replacement} had taken its place`;
  }
  return undefined;
}

function isSuccessfulRead({ f, outcome }: ClientOperation): boolean {
  return isReadVerb(f) && outcome === 'ok';
}

/** Formats the value that the key held right after the operation. Returns undefined if that is unknown. */
function formatValueAfter(operation: ClientOperation): string | undefined {
  return isSuccessfulRead(operation) ? formatValue(operation.output) : formatWrittenValue(operation);
}

function formatWrittenValue({ f, input }: ClientOperation): string | undefined {
  if (f === 'write' || f === 'put' || f === 'create' || f === 'update') return formatValue(input);
  if (f === 'delete') return formatValue(undefined);
  if (f === 'cas' && Array.isArray(input)) return formatValue(input[1]);
  return undefined;
}

function formatValue(value: Json | undefined): string {
  return value === undefined ? 'nothing' : canonicalJson(value);
}
