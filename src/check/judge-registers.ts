/** Checks foreign histories of registers and key-value stores for linearizability, and names the anomaly. */
import type { Json } from '../lib/json.ts';
import { canonicalText, isList } from '../lib/json.ts';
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
 * Whether a history with these operations can be checked as columns, which takes a tenth of the time and memory of
 * a list of operations.
 */
export function isColumnar(model: ModelName, verbs: readonly string[]): boolean {
  return verbs.every((verb) => verbsByModel[model]?.includes(verb));
}

/** Checks registers, or a store. @param notes gets a sentence for each assumed value */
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
  const plainVerdict = checkLinearizable(aligned, { initial });
  const size = { operations: history.size, keys: history.keys.length };
  if (plainVerdict.kind === 'undecided')
    return { ...size, verdict: { kind: 'undecided', why: plainVerdict.reason } };
  const describeWitness = (judged: History, witness: HistoryWitness): BrokenVerdict => {
    const { longest = [], ...described } = addLongestOrder(judged, witness, initial);
    const rowsOf = (operations: readonly Operation[]) => operations.map(({ id }) => operationAt(history, id));
    const operationsOf = (operations: readonly Operation[]) =>
      operations.map(({ id }) => clientOperationAt(table, pairs, id));
    return {
      kind: 'broken',
      anomaly: described.anomaly ?? 'not linearizable',
      why: described.why,
      operations: operationsOf(described.operations),
      longest: operationsOf(longest),
      rows: { operations: rowsOf(described.operations), longest: rowsOf(longest) },
    };
  };
  if (plainVerdict.kind === 'broken')
    return { ...size, verdict: nameStaleRead(describeWitness(aligned, plainVerdict.witness)) };
  const strictHistory =
    (options.strictCas ?? table.hasValuesInFailures) ? withMismatches(aligned, table, pairs) : undefined;
  const strictVerdict =
    strictHistory === undefined ? plainVerdict : checkLinearizable(strictHistory, { initial });
  // If only the second search reaches its limit, the result of the first one remains valid.
  if (strictHistory === undefined || strictVerdict.kind !== 'broken')
    return { ...size, verdict: { kind: 'holds' } };
  notes.push('a cas that failed is taken to have found another value (--no-strict-cas: it proves nothing)');
  return { ...size, verdict: { ...describeWitness(strictHistory, strictVerdict.witness), ...FAILED_CAS } };
}

type BrokenVerdict = Extract<JudgedVerdict, { kind: 'broken' }>;

const FAILED_CAS = {
  anomaly: 'failed compare-and-set',
  why: 'a compare-and-set failed, though the value that it expected was there',
};

function nameStaleRead(verdict: BrokenVerdict): BrokenVerdict {
  const why = explainStaleRead(verdict.operations);
  return why === undefined ? verdict : { ...verdict, anomaly: 'stale read', why };
}

/** Determines which results mean that a key was missing. */
function resolveAbsentValues(history: History, { absent }: CheckOptions, notes: string[]): History {
  if (history.family === 'register') return history;
  if (absent !== undefined) return removeAbsentValues(history, [absent]);
  const absentValues = guessAbsentValues(history);
  notes.push(...absentValues.map((value) => `${canonicalText(value)} from a get is taken for nothing found`));
  return removeAbsentValues(history, absentValues);
}

interface ResolvedInitial {
  /** The history, changed so that all registers begin with the same value. */
  readonly aligned: History;
  readonly initial: Json;
}

/**
 * Determines the initial values. A key that is only read and written, and existed at the start, is a register.
 */
function resolveInitialValues(
  history: History,
  { initial, absent }: CheckOptions,
  notes: string[],
): ResolvedInitial {
  const isStore = history.family === 'store';
  // Keys without writes are missing in a store, which null stands for here.
  if (isStore && initial === null) return { aligned: history, initial };
  const isPlain = history.verb.every((code) => !isStore || code === verbCode.get || code === verbCode.put);
  if (initial !== undefined && !isPlain)
    throw new HistoryError(1, 'keys of this store come and go; expected an initial value for registers only');
  const givenValue = initial === undefined && !isStore ? absent : initial;
  if (givenValue !== undefined) return { aligned: { ...history, family: 'register' }, initial: givenValue };
  const guessed = isPlain ? guessInitialValues(history) : undefined;
  if (guessed === undefined) return { aligned: history, initial: null };
  const { byKey, example, isProven } = guessed;
  const exampleText = canonicalText(example);
  if (!isProven) {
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

/** Allows deletions of missing keys, as most stores do, by changing them to writes of no value. */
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
 * Marks each failed compare-and-set as a mismatch: as proof that the key had another value than the expected one. Only
 * if its end repeats the value of the call, since otherwise it failed because of an error. One without an expected
 * value proves nothing, since registers may begin with any value.
 * @returns undefined if there is no mismatch
 */
function withMismatches(
  history: History,
  table: EventTable,
  { call, end }: PairedEvents,
): History | undefined {
  const verb = history.verb.slice();
  const outcome = history.outcome.slice();
  let count = 0;
  for (let id = 0; id < history.size; id++) {
    if (verb[id] !== verbCode.cas || outcome[id] !== outcomeCode.failed) continue;
    const callRow = call[id] ?? 0;
    const endRow = end[id] ?? 0;
    const isRepeated =
      table.pairFirst[endRow] === table.pairFirst[callRow] && table.value[endRow] === table.value[callRow];
    if (!isRepeated || (history.values.at(history.observed[id] ?? ABSENT) ?? null) === null) continue;
    verb[id] = MISMATCH;
    outcome[id] = outcomeCode.ok;
    count++;
  }
  return count === 0 ? undefined : { ...history, verb, outcome };
}

/**
 * Describes a stale read, the simplest anomaly, if the operations of a witness show one: a read returned a
 * value that had certainly been replaced. Undefined if they show something else.
 */
function explainStaleRead(witness: readonly ClientOperation[]): string | undefined {
  // The result of an append depends on the value before.
  if (witness.some(({ f }) => f === 'append')) return undefined;
  for (const read of witness) {
    if (!isAnsweredRead(read)) continue;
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

function isAnsweredRead({ f, outcome }: ClientOperation): boolean {
  return (f === 'read' || f === 'get') && outcome === 'ok';
}

/** The value that the object certainly had when the operation happened. */
function formatValueAfter(operation: ClientOperation): string | undefined {
  return isAnsweredRead(operation) ? formatValue(operation.output) : formatWrittenValue(operation);
}

function formatWrittenValue({ f, input }: ClientOperation): string | undefined {
  if (f === 'write' || f === 'put' || f === 'create' || f === 'update') return formatValue(input);
  if (f === 'delete') return formatValue(undefined);
  if (f === 'cas' && input !== undefined && input !== null && isList(input)) return formatValue(input[1]);
  return undefined;
}

function formatValue(value: Json | undefined): string {
  return value === undefined ? 'nothing' : canonicalText(value);
}
