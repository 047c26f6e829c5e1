import { dropVersions, ignoreEarlyReads, markRefusedAsFailed } from './history/adjust-results.ts';
import { clientOperationAt } from './history/client-operations.ts';
import type { EventTable } from './history/event-table.ts';
import { eventCode } from './history/event-table.ts';
import { HistoryError } from './history/history-error.ts';
import { splitTuples } from './history/independent-keys.ts';
import { findDecreasingTime, orderByTime } from './history/order-by-time.ts';
import type { PairedEvents } from './history/pair-events.ts';
import { NO_END, pairEvents } from './history/pair-events.ts';
import { commonFamily, normalizeVerbs } from './history/verb-names.ts';
import { isColumnar, judgeRegisters } from './judge-registers.ts';
import type { CheckOptions, JudgedEvents, JudgedVerdict } from './judged-events.ts';
import type { ModelName, ModelVerdict } from './models/judge.ts';
import { createNoModelError, guessModel, judgeModel } from './models/judge.ts';
import type { ClientOperation } from './operation.ts';

/**
 * Entry point for checking a client history from any system, used by the `check` command and the library.
 * Normalizes the parsed events, pairs calls with their completions, picks a model unless `options` names one,
 * and runs that model's checker. Modifies `table` in place, so the same table cannot be checked twice.
 * @throws HistoryError if the events are not a valid history of the model
 */
export function judgeEvents(table: EventTable, options: CheckOptions = {}): JudgedEvents {
  const notes: string[] = [...table.notes];
  const isQueue = options.model?.endsWith('queue');
  normalizeVerbs(table, isQueue);
  if (options.sortByTime === true || table.isOrderedByTime) orderByTime(table);
  else notes.push(...describeTimeContradiction(table));
  table.freeTimes();
  splitTuples(table, options.independent);
  dropVersions(table, notes);
  const pairs = pairOrSuggestSorting(table, notes);
  markRefusedAsFailed(table, pairs);
  if (table.isTruncated) notes.push('the file ends within its last record, which is left out');
  if (pairs.size === 0)
    // The history is empty, so report the error at line 1.
    throw new HistoryError(1, 'no operation in it; expected calls of clients and their ends');
  const verbs = findCalledVerbs(table, pairs);
  const model =
    options.model ?? guessColumnModel(table, verbs) ?? guessObjectModel(listOperations(table, pairs));
  // With an explicit `--model counter`, all reads count.
  if (model === 'counter' && options.model === undefined) ignoreEarlyReads(table, pairs, notes);
  const judged = isColumnar(model, verbs)
    ? judgeRegisters(table, pairs, options, notes)
    : judgeObjects(model, listOperations(table, pairs), options, notes);
  const verdict = considerTruncation(table, judged.verdict);
  return { model, ...judged, verdict: qualifyVerdict(verdict, collectEvidence(table, pairs), notes), notes };
}

/**
 * Downgrades `broken` to `undecided` if the file was cut off mid-record, because the lost operation may have
 * written the value that a read returned. A stale read stays `broken`: to explain it, the lost operation
 * would have had to write an old value again.
 */
function considerTruncation(
  { isTruncated, isOrderedByTime }: EventTable,
  verdict: JudgedVerdict,
): JudgedVerdict {
  // A whole operation can be lost only in formats with one record per operation, which are ordered by time.
  if (!isTruncated || !isOrderedByTime || verdict.kind !== 'broken' || verdict.anomaly === 'stale read')
    return verdict;
  return { kind: 'undecided', why: `${verdict.why}, unless the record that is cut off explains it` };
}

/**
 * Downgrades `holds` to `undecided`, or adds a note, if too few operations succeeded to expose a violation.
 */
function qualifyVerdict(verdict: JudgedVerdict, evidence: Evidence, notes: string[]): JudgedVerdict {
  if (verdict.kind !== 'holds') return verdict;
  if (!evidence.hasResults)
    return { kind: 'undecided', why: 'no operation ended ok, so nothing shows what was there' };
  if (evidence.hasOnlyWriteResults && evidence.hasReads)
    return { kind: 'undecided', why: 'no read ended ok, so nothing shows what the writes left' };
  if (evidence.hasOnlyWriteResults) notes.push('nothing was read, so nothing shows what the writes left');
  return verdict;
}

/**
 * Returns the verbs (operation names) used by calls. `table.verbs` also has the free-form text of `info`
 * events.
 */
function findCalledVerbs({ verb, verbs }: EventTable, { size, call }: PairedEvents): readonly string[] {
  const isCalled = new Uint8Array(verbs.length);
  for (let id = 0; id < size; id++) isCalled[verb[call[id] ?? 0] ?? 0] = 1;
  return verbs.filter((_, verbNumber) => isCalled[verbNumber] === 1);
}

function listOperations(table: EventTable, pairs: PairedEvents): readonly ClientOperation[] {
  return Array.from({ length: pairs.size }, (_, id) => clientOperationAt(table, pairs, id));
}

/** Infers the model from the operations. Throws a `HistoryError` if the model is unknown or ambiguous. */
function guessObjectModel(operations: readonly ClientOperation[]): ModelName {
  const model = guessModel(operations);
  const pushOrPop = operations.find(({ f }) => /^(push|pop)$/i.test(f));
  if (model === undefined && pushOrPop !== undefined)
    throw new HistoryError(
      pushOrPop.line,
      `${pushOrPop.f} may be that of a queue or a stack; name the model, such as fifo-queue (stacks are not checked)`,
    );
  if (model === undefined) throw createNoModelError(operations);
  return model;
}

/** Runs a checker from `models/`. These take one object per operation instead of columns. */
function judgeObjects(
  model: ModelName,
  operations: readonly ClientOperation[],
  options: CheckOptions,
  notes: string[],
): Pick<JudgedEvents, 'operations' | 'keys' | 'verdict'> {
  const modelVerdict = judgeModel(model, operations, options);
  if (modelVerdict.kind === 'holds' && modelVerdict.note !== undefined) notes.push(modelVerdict.note);
  return {
    operations: operations.length,
    keys: new Set(operations.map(({ key }) => key)).size,
    verdict: toJudgedVerdict(modelVerdict),
  };
}

function toJudgedVerdict(verdict: ModelVerdict): JudgedVerdict {
  if (verdict.kind === 'holds') return { kind: verdict.kind };
  return verdict.kind === 'undecided' ? { kind: verdict.kind, why: verdict.reason } : verdict;
}

/** Calls `pairEvents`. If that fails and `notes` is not empty, the error also suggests `--sort-by-time`. */
function pairOrSuggestSorting(table: EventTable, notes: readonly string[]): PairedEvents {
  try {
    return pairEvents(table);
  } catch (error) {
    if (!(error instanceof HistoryError) || notes.length === 0) throw error;
    throw new HistoryError(
      error.line,
      `${error.problem}; or sort the events by their times (--sort-by-time)`,
    );
  }
}

/** Returns a note if the timestamps disagree with the line order, or an empty list if they agree. */
function describeTimeContradiction(table: EventTable): readonly string[] {
  const row = findDecreasingTime(table);
  if (row === undefined) return [];
  return [
    `line ${table.line[row]} is earlier than a line above it; the order of the lines counts (--sort-by-time: that of the times)`,
  ];
}

/**
 * Fast path for inferring the model: recognizes registers and key-value stores from the verbs and the first
 * value, without allocating an object per operation. Returns undefined for any other history.
 */
function guessColumnModel(table: EventTable, verbs: readonly string[]): ModelName | undefined {
  const family = commonFamily(verbs);
  if (family === 'store') return 'kv';
  if (family === undefined) return undefined;
  if (verbs.includes('cas')) return 'cas-register';
  // Find the first value. If it is an object or a list, the history may be of another model, such as a set.
  let row = 0;
  while (row < table.size && (table.valueAt(row) ?? null) === null) row++;
  return typeof (table.valueAt(row) ?? '') === 'object' ? undefined : 'register';
}

/** Summarizes which operations succeeded. A history without successful reads may pass trivially. */
export interface Evidence {
  /** True if any operation succeeded. */
  readonly hasResults: boolean;
  /** True if only blind writes succeeded. These are legal in any state, so they cannot violate a model. */
  readonly hasOnlyWriteResults: boolean;
  /** True if any read was called, whatever its outcome. */
  readonly hasReads: boolean;
}

const WRITE_VERBS = ['write', 'put', 'append'];
const READ_VERBS = ['read', 'get'];

function collectEvidence({ type, verb, verbs }: EventTable, { size, call, end }: PairedEvents): Evidence {
  const hasSucceeded = new Uint8Array(verbs.length);
  const isCalled = new Uint8Array(verbs.length);
  for (let id = 0; id < size; id++) {
    const endRow = end[id] ?? NO_END;
    const verbNumber = verb[call[id] ?? 0] ?? 0;
    isCalled[verbNumber] = 1;
    if (endRow !== NO_END && type[endRow] === eventCode.ok) hasSucceeded[verbNumber] = 1;
  }
  const succeededVerbs = verbs.filter((_, verbNumber) => hasSucceeded[verbNumber] === 1);
  return {
    hasResults: succeededVerbs.length > 0,
    hasOnlyWriteResults:
      succeededVerbs.length > 0 && succeededVerbs.every((name) => WRITE_VERBS.includes(name)),
    hasReads: verbs.some((name, verbNumber) => isCalled[verbNumber] === 1 && READ_VERBS.includes(name)),
  };
}
