/**
 * Checks register and key-value histories for linearizability and names the anomaly. Called by `judgeEvents`.
 */
import type { Json } from '../lib/json.ts';
import { canonicalJson, isList } from '../lib/json.ts';
import { guessAbsentValues, removeAbsentValues } from './history/absent-values.ts';
import { clientOperationAt } from './history/client-operations.ts';
import type { EventTable } from './history/event-table.ts';
import type { History, Operation } from './history/history.ts';
import { operationAt, outcomeCode } from './history/history.ts';
import { HistoryError } from './history/history-error.ts';
import { alignInitialValues, guessInitialValues } from './history/initial-values.ts';
import type { PairedEvents } from './history/pair-events.ts';
import { toHistory } from './history/to-history.ts';
import { ABSENT } from './history/value-table.ts';
import { MISMATCH, verbCode } from './history/verb.ts';
import type { CheckOptions, JudgedEvents, JudgedVerdict } from './judged-events.ts';
import { addLongestOrder, checkLinearizable } from './linearizable/check.ts';
import type { ModelName } from './models/judge.ts';
import type { ClientOperation } from './operation.ts';
import type { HistoryWitness } from './verdict.ts';

const verbsByModel: Readonly<Partial<Record<ModelName, readonly string[]>>> = {
  register: ['read', 'write'],
  'cas-register': ['read', 'write', 'cas'],
  kv: ['get', 'put', 'append', 'cas', 'delete', 'create', 'update'],
};

/**
 * Returns true if `judgeRegisters` supports this model and these verbs. It works on typed-array columns,
 * which take a tenth of the time and memory of one object per operation.
 */
export function isColumnar(model: ModelName, verbs: readonly string[]): boolean {
  return verbs.every((verb) => verbsByModel[model]?.includes(verb));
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
): Pick<JudgedEvents, 'operations' | 'keys' | 'verdict'> {
  const history = resolveAbsentValues(toHistory(table, pairs), options, notes);
  const resolved = resolveInitialValues(history, options, notes);
  const aligned = withIdempotentDeletes(resolved.aligned);
  const { initial } = resolved;
  const counts = { operations: history.size, keys: history.keys.length };
  const toVerdict = (checkedHistory: History, witness: HistoryWitness) =>
    toBrokenVerdict(addLongestOrder(checkedHistory, witness, initial), history, table, pairs);

  const lenientVerdict = checkLinearizable(aligned, { initial });
  if (lenientVerdict.kind === 'undecided')
    return { ...counts, verdict: { kind: 'undecided', why: lenientVerdict.reason } };
  if (lenientVerdict.kind === 'broken')
    return { ...counts, verdict: nameStaleRead(toVerdict(aligned, lenientVerdict.witness)) };

  const isStrict = options.strictCas ?? table.hasValuesInFailures;
  const strictHistory = isStrict ? withMismatches(aligned, table, pairs) : undefined;
  if (strictHistory === undefined) return { ...counts, verdict: { kind: 'holds' } };
  const strictVerdict = checkLinearizable(strictHistory, { initial });
  // If the strict pass runs out of budget, the verdict of the first pass stands.
  if (strictVerdict.kind !== 'broken') return { ...counts, verdict: { kind: 'holds' } };
  notes.push('a cas that failed is taken to have found another value (--no-strict-cas: it proves nothing)');
  return { ...counts, verdict: { ...toVerdict(strictHistory, strictVerdict.witness), ...FAILED_CAS } };
}

type BrokenVerdict = Extract<JudgedVerdict, { kind: 'broken' }>;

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

/** Relabels the verdict as a stale read if its operations show one. */
function nameStaleRead(verdict: BrokenVerdict): BrokenVerdict {
  const why = explainStaleRead(verdict.operations);
  return why === undefined ? verdict : { ...verdict, anomaly: 'stale read', why };
}

/**
 * Replaces the values that stand for "key not found" with `ABSENT`, inferring them unless the option names
 * one.
 */
function resolveAbsentValues(history: History, { absent }: CheckOptions, notes: string[]): History {
  if (history.family === 'register') return history;
  if (absent !== undefined) return removeAbsentValues(history, [absent]);
  const absentValues = guessAbsentValues(history);
  notes.push(...absentValues.map((value) => `${canonicalJson(value)} from a get is taken for nothing found`));
  return removeAbsentValues(history, absentValues);
}

interface ResolvedInitial {
  /** The history, rewritten so that every register starts with `initial`. */
  readonly aligned: History;
  readonly initial: Json;
}

/**
 * Takes the initial values from the options, or infers them from the first reads. A store with only gets and
 * puts whose keys have initial values is treated as a set of registers.
 */
function resolveInitialValues(
  history: History,
  { initial, absent }: CheckOptions,
  notes: string[],
): ResolvedInitial {
  const isStore = history.family === 'store';
  // In a store, an initial value of null means that keys start out missing.
  if (isStore && initial === null) return { aligned: history, initial };
  const isRegisterLike = history.verb.every(
    (code) => !isStore || code === verbCode.get || code === verbCode.put,
  );
  if (initial !== undefined && !isRegisterLike)
    // The problem concerns the whole history, so report it at line 1.
    throw new HistoryError(1, 'keys of this store come and go; expected an initial value for registers only');
  // A register is never missing, so its "not found" value is just its initial value.
  const givenValue = initial === undefined && !isStore ? absent : initial;
  if (givenValue !== undefined) return { aligned: { ...history, family: 'register' }, initial: givenValue };
  const guessed = isRegisterLike ? guessInitialValues(history) : undefined;
  if (guessed === undefined) return { aligned: history, initial: null };
  const { byKey, example, isPlausible } = guessed;
  const exampleText = canonicalJson(example);
  if (!isPlausible) {
    notes.push(
      `a first read found ${exampleText}; if it was there before, say so (--initial ${exampleText})`,
    );
    return { aligned: history, initial: null };
  }
  const aligned = alignInitialValues(history, byKey, history.values.find(example));
  notes.push(
    aligned === history
      ? `every key is taken to begin with ${exampleText}, which the first reads found (--initial null: with nothing)`
      : 'each key is taken to begin with the value that its first read found (--initial null: with nothing)',
  );
  return { aligned: { ...aligned, family: 'register' }, initial: example };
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
  { call, end }: PairedEvents,
): History | undefined {
  const verb = history.verb.slice();
  const outcome = history.outcome.slice();
  let mismatchCount = 0;
  for (let id = 0; id < history.size; id++) {
    if (verb[id] !== verbCode.cas || outcome[id] !== outcomeCode.failed) continue;
    const callRow = call[id] ?? 0;
    const endRow = end[id] ?? 0;
    const echoesCall =
      table.pairFirst[endRow] === table.pairFirst[callRow] && table.value[endRow] === table.value[callRow];
    if (!echoesCall || (history.values.at(history.observed[id] ?? ABSENT) ?? null) === null) continue;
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
  return (f === 'read' || f === 'get') && outcome === 'ok';
}

/** Formats the value that the key held right after the operation. Returns undefined if that is unknown. */
function formatValueAfter(operation: ClientOperation): string | undefined {
  return isSuccessfulRead(operation) ? formatValue(operation.output) : formatWrittenValue(operation);
}

function formatWrittenValue({ f, input }: ClientOperation): string | undefined {
  if (f === 'write' || f === 'put' || f === 'create' || f === 'update') return formatValue(input);
  if (f === 'delete') return formatValue(undefined);
  if (f === 'cas' && input !== undefined && input !== null && isList(input)) return formatValue(input[1]);
  return undefined;
}

function formatValue(value: Json | undefined): string {
  return value === undefined ? 'nothing' : canonicalJson(value);
}
