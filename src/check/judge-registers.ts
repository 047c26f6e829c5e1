/** Checks register and key-value histories for linearizability and names the anomaly, for `judgeEvents`. */
import { canonicalJson, type Json } from '../base/lib/json.ts';
import { guessAbsentValues, markAbsentValues } from './history/absent-values.ts';
import { clientOperationAt, iterateOperations } from './history/client-operations.ts';
import type { EventTable } from './history/event-table.ts';
import { type History, type Operation, operationAt, outcomeCode } from './history/history.ts';
import { HistoryError } from './history/history-error.ts';
import type { PairedEvents } from './history/pair-events.ts';
import { toHistory } from './history/to-history.ts';
import { ABSENT } from './history/value-table.ts';
import {
  dependsOnUnnamedValue,
  isBlindWrite,
  isReadOnly,
  isReadVerb,
  MISMATCH,
  verbCode,
} from './history/verb.ts';
import { VERBS_WITHOUT_INITIAL } from './initial-values.ts';
import { isPresent } from './json-shapes.ts';
import type { ModelName } from './judge-model.ts';
import type { CheckOptions, Finding, HistoryCheckVerdict } from './judged-events.ts';
import { addLongestOrder, checkLinearizable } from './linearizable/check.ts';
import type { ModelOptions } from './models/object-model.ts';
import { findMissingObservation } from './observations.ts';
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
 */
export function judgeRegisters(
  table: EventTable,
  pairs: PairedEvents,
  options: CheckOptions & ModelOptions,
): Finding {
  const notes: string[] = [];
  if (options.isolation !== undefined)
    return {
      verdict: {
        kind: 'undecided',
        why: 'registers have no isolation levels; for weaker guarantees name a model, such as sequential',
      },
      notes,
    };
  const recorded = resolveAbsentValues(toHistory(table, pairs), options, notes);
  const { history, initial } = resolveInitialValues(withIdempotentDeletes(recorded), options);
  const toVerdict = (checked: History, witness: HistoryWitness) =>
    toBrokenVerdict(addLongestOrder(checked, witness, initial), recorded, table, pairs);

  const lenientVerdict = checkLinearizable(history, { initial });
  if (lenientVerdict.kind === 'undecided')
    return { verdict: { kind: 'undecided', why: lenientVerdict.reason }, notes };
  if (lenientVerdict.kind === 'broken')
    return { verdict: relabelIfStaleRead(toVerdict(history, lenientVerdict.witness)), notes };

  // Strict mode is the default for formats that tell a refused `cas` from one that hit an error.
  const isStrict = options.strictCas ?? table.hasValuesInFailures;
  const strictHistory = isStrict ? withMismatches(history, table, pairs) : undefined;
  const strictVerdict = strictHistory && checkLinearizable(strictHistory, { initial });
  if (strictHistory !== undefined && strictVerdict?.kind === 'broken') {
    notes.push('a failed cas is assumed to have found another value (--no-strict-cas ignores failed ones)');
    const verdict = { ...toVerdict(strictHistory, strictVerdict.witness), ...FAILED_CAS };
    return { verdict, notes, passesWith: '--no-strict-cas' };
  }
  if (strictVerdict?.kind === 'undecided') {
    const why = `with failed cas as reads, ${strictVerdict.reason}`;
    if (options.strictCas === true) return { verdict: { kind: 'undecided', why }, notes };
    notes.push(`${why}; they are left out`);
  }
  // A refused `cas` that was checked is an observation, too.
  const missing =
    strictVerdict?.kind === 'holds' ? undefined : findMissingObservation(iterateOperations(table, pairs));
  if (missing === undefined) return { verdict: { kind: 'holds' }, notes };
  // The system did answer, if the user has asked to accept every refusal.
  const isAccepted = options.strictCas === false && withMismatches(history, table, pairs) !== undefined;
  if (isAccepted) return { verdict: { kind: 'holds' }, notes: [...notes, missing.reason] };
  return { verdict: { kind: 'undecided', why: missing.reason }, notes };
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

/** Stands for the initial value where keys start with different values. */
const INITIAL_MARK = { '\0': 'initial' };

/** A store whose keys have initial values is treated as a set of registers. */
function resolveInitialValues(
  history: History,
  { initial, absent, getInitial }: ModelOptions,
): HistoryWithInitial {
  const isStore = history.family === 'store';
  if (getInitial !== undefined)
    return { history: markInitialValues(history, getInitial), initial: INITIAL_MARK };
  // In a store, an initial value of null means that keys start out missing.
  if (isStore && !isPresent(initial)) return { history, initial: null };
  if (isStore && history.verb.some(dependsOnUnnamedValue))
    // The problem concerns the whole history, so report it at line 1.
    throw new HistoryError(
      1,
      `an initial value needs registers, or a store without ${VERBS_WITHOUT_INITIAL.join(', ')}; omit it`,
    );
  // A register is never missing, so its "not found" value is just its initial value.
  return {
    history: { ...history, family: 'register' },
    initial: initial === undefined ? (absent ?? null) : initial,
  };
}

/** Replaces the initial value of each key by `INITIAL_MARK`, wherever it is read or written. */
function markInitialValues(history: History, getInitial: (key: string | undefined) => Json): History {
  const { family, keys, key, verb, values } = history;
  const mark = values.intern(INITIAL_MARK);
  const initialNumbers = keys.map((name) => {
    const value = getInitial(name);
    return family === 'store' && value === null ? ABSENT : values.intern(value);
  });
  const replace = (column: Int32Array, isUsed: (code: number) => boolean): Int32Array =>
    column.map((value, id) =>
      isUsed(verb[id] ?? 0) && value === initialNumbers[key[id] ?? 0] ? mark : value,
    );
  return {
    ...history,
    family: 'register',
    observed: replace(history.observed, (code) => !isBlindWrite(code)),
    written: replace(history.written, (code) => !isReadOnly(code)),
  };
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
