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
 * Checks what clients saw, from any source. The table is modified, and cannot be used afterwards.
 * @throws HistoryError if it is not a valid history of the model
 */
export function judgeEvents(table: EventTable, options: CheckOptions = {}): JudgedEvents {
  const notes: string[] = [...table.notes];
  normalizeVerbs(table, options.model?.endsWith('queue'));
  if (options.sortByTime === true || table.isOrderedByTime) orderByTime(table);
  else notes.push(...describeTimeContradiction(table));
  table.freeTimes();
  splitTuples(table, options.independent);
  dropVersions(table, notes);
  const pairs = pairOrSuggestSorting(table, notes);
  markRefusedAsFailed(table, pairs);
  if (table.isTruncated) notes.push('the file ends within its last record, which is left out');
  if (pairs.size === 0)
    // An empty history has no other line to point to.
    throw new HistoryError(1, 'no operation in it; expected calls of clients and their ends');
  const verbs = findCalledVerbs(table, pairs);
  const model =
    options.model ?? guessColumnModel(table, verbs) ?? guessObjectModel(listOperations(table, pairs));
  if (model === 'counter' && options.model === undefined) ignoreEarlyReads(table, pairs, notes);
  const judged = isColumnar(model, verbs)
    ? judgeRegisters(table, pairs, options, notes)
    : judgeObjects(model, listOperations(table, pairs), options, notes);
  const verdict = considerTruncation(table, judged.verdict);
  return { model, ...judged, verdict: qualifyVerdict(verdict, collectEvidence(table, pairs), notes), notes };
}

/**
 * Turns `broken` into `undecided` if the file ends within a record: the missing operation may have stored the value that
 * a read returned. A stale read remains `broken`, since the operation would have had to store an old value again.
 */
function considerTruncation(
  { isTruncated, isOrderedByTime }: EventTable,
  verdict: JudgedVerdict,
): JudgedVerdict {
  if (!isTruncated || !isOrderedByTime || verdict.kind !== 'broken' || verdict.anomaly === 'stale read')
    return verdict;
  return { kind: 'undecided', why: `${verdict.why}, unless the record that is cut off explains it` };
}

/** A history without results cannot contradict a model, so `holds` becomes `undecided`, or gets a note. */
function qualifyVerdict(verdict: JudgedVerdict, evidence: Evidence, notes: string[]): JudgedVerdict {
  if (verdict.kind !== 'holds') return verdict;
  if (!evidence.hasResults)
    return { kind: 'undecided', why: 'no operation ended ok, so nothing shows what was there' };
  if (evidence.hasOnlyWriteResults && evidence.hasReads)
    return { kind: 'undecided', why: 'no read ended ok, so nothing shows what the writes left' };
  if (evidence.hasOnlyWriteResults) notes.push('nothing was read, so nothing shows what the writes left');
  return verdict;
}

/** The verbs of all calls. Events `info` may name others, since their operation may be arbitrary text. */
function findCalledVerbs({ verb, verbs }: EventTable, { size, call }: PairedEvents): readonly string[] {
  const called = new Uint8Array(verbs.length);
  for (let id = 0; id < size; id++) called[verb[call[id] ?? 0] ?? 0] = 1;
  return verbs.filter((_, number) => called[number] === 1);
}

function listOperations(table: EventTable, pairs: PairedEvents): readonly ClientOperation[] {
  return Array.from({ length: pairs.size }, (_, id) => clientOperationAt(table, pairs, id));
}

function guessObjectModel(operations: readonly ClientOperation[]): ModelName {
  const guessed = guessModel(operations);
  const pushOrPop = operations.find(({ f }) => /^(push|pop)$/i.test(f));
  if (guessed === undefined && pushOrPop !== undefined)
    throw new HistoryError(
      pushOrPop.line,
      `${pushOrPop.f} may be that of a queue or a stack; name the model, such as fifo-queue (stacks are not checked)`,
    );
  if (guessed === undefined) throw createNoModelError(operations);
  return guessed;
}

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

/** Pairs the events. If they are in no valid order although they have times, the error suggests sorting them by time. */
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

function describeTimeContradiction(table: EventTable): readonly string[] {
  const row = findDecreasingTime(table);
  if (row === undefined) return [];
  return [
    `line ${table.line[row]} is earlier than a line above it; the order of the lines counts (--sort-by-time: that of the times)`,
  ];
}

/**
 * Guesses the model of registers or a store with plain values, without looking at every operation: there may be a
 * million. Undefined for other histories.
 */
function guessColumnModel(table: EventTable, verbs: readonly string[]): ModelName | undefined {
  const family = commonFamily(verbs);
  if (family === 'store') return 'kv';
  if (family === undefined) return undefined;
  if (verbs.includes('cas')) return 'cas-register';
  let row = 0;
  while (row < table.size && (table.valueAt(row) ?? null) === null) row++;
  return typeof (table.valueAt(row) ?? '') === 'object' ? undefined : 'register';
}

/** Which operations of a history have results, so that a violation could show at all. */
export interface Evidence {
  /** Whether any operation succeeded. */
  readonly hasResults: boolean;
  /** Whether all successful operations were writes, which are possible in any state. */
  readonly hasOnlyWriteResults: boolean;
  /** Whether there are any reads, with or without a result. */
  readonly hasReads: boolean;
}

const WRITES = ['write', 'put', 'append'];
const READS = ['read', 'get'];

function collectEvidence({ type, verb, verbs }: EventTable, { size, call, end }: PairedEvents): Evidence {
  const succeeded = new Uint8Array(verbs.length);
  const called = new Uint8Array(verbs.length);
  for (let id = 0; id < size; id++) {
    const endRow = end[id] ?? NO_END;
    const verbNumber = verb[call[id] ?? 0] ?? 0;
    called[verbNumber] = 1;
    if (endRow !== NO_END && type[endRow] === eventCode.ok) succeeded[verbNumber] = 1;
  }
  const succeededVerbs = verbs.filter((_, number) => succeeded[number] === 1);
  return {
    hasResults: succeededVerbs.length > 0,
    hasOnlyWriteResults: succeededVerbs.length > 0 && succeededVerbs.every((name) => WRITES.includes(name)),
    hasReads: verbs.some((name, number) => called[number] === 1 && READS.includes(name)),
  };
}
