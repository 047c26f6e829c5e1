import { countKeys } from './count-keys.ts';
import { dropVersions, ignoreEarlyReads, markRefusedAsFailed } from './history/adjust-results.ts';
import { clientOperationAt } from './history/client-operations.ts';
import type { EventTable } from './history/event-table.ts';
import { HistoryError } from './history/history-error.ts';
import { splitTuples } from './history/independent-keys.ts';
import { findOutOfOrderRow, orderByTime } from './history/order-by-time.ts';
import { forEachSuccess, type PairedEvents, pairEvents } from './history/pair-events.ts';
import { isReadVerb } from './history/verb.ts';
import { commonFamily, normalizeVerbs } from './history/verb-names.ts';
import { isPresent } from './json-shapes.ts';
import { createNoModelError, guessModel, judgeModel, type ModelName } from './judge-model.ts';
import { canJudgeAsRegisters, judgeRegisters } from './judge-registers.ts';
import type { CheckOptions, HistoryCheckResult, HistoryCheckVerdict } from './judged-events.ts';
import type { ModelVerdict } from './models/object-model.ts';
import type { ClientOperation } from './operation.ts';

/**
 * Entry point for checking a client history from any system, used by the `check` command and the library.
 * Normalizes the parsed events, pairs calls with their completions, picks a model unless `options` names one,
 * and runs that model's checker. Modifies `table` in place, so the same table cannot be checked twice.
 * @throws HistoryError if the events are not a valid history of the model
 */
export function judgeEvents(table: EventTable, options: CheckOptions = {}): HistoryCheckResult {
  // Normalize the events.
  const notes = [...table.notes];
  normalizeVerbs(table, options.model?.endsWith('queue'));
  const sortsByTime = options.sortByTime === true || table.isOrderedByTime;
  if (sortsByTime) orderByTime(table);
  const outOfOrderRow = sortsByTime ? undefined : findOutOfOrderRow(table);
  if (outOfOrderRow !== undefined)
    notes.push(
      `line ${table.line[outOfOrderRow]} is earlier than a line above it; the order of the lines is used (--sort-by-time sorts by timestamp)`,
    );
  table.summarizeTimes();
  splitTuples(table, options.independent);
  notes.push(...dropVersions(table));
  if (table.isTruncated) notes.push('the file ends within its last record, which is left out');

  // Pair calls with completions.
  const pairs = outOfOrderRow === undefined ? pairEvents(table) : pairOrSuggestSorting(table);
  if (pairs.size === 0)
    throw new HistoryError(1, 'no operation in it; expected invoke events and their completions');
  markRefusedAsFailed(table, pairs);

  // Pick the model. With an explicit `--model counter`, all reads count.
  const verbs = findCalledVerbs(table, pairs);
  const model =
    options.model ?? guessColumnModel(table, verbs) ?? guessObjectModel(listOperations(table, pairs));
  if (model === 'counter' && options.model === undefined) notes.push(...ignoreEarlyReads(table, pairs));

  // Registers and stores are checked on the table's columns, all other models on one object per operation.
  const result = canJudgeAsRegisters(model, verbs)
    ? judgeRegisters(table, pairs, options, notes)
    : judgeObjects(model, listOperations(table, pairs), options, notes);
  const verdict =
    result.verdict.kind === 'holds'
      ? downgradeIfVacuous(table, pairs, verbs, notes)
      : downgradeIfTruncated(table, result.verdict);
  return { model, ...result, verdict, notes };
}

/**
 * Downgrades `broken` to `undecided` if the file was cut off mid-record, because the lost operation may have
 * written the value that a read returned. A stale read stays `broken`: to explain it, the lost operation
 * would have had to write an old value again.
 */
function downgradeIfTruncated(
  { isTruncated, isOrderedByTime }: EventTable,
  verdict: HistoryCheckVerdict,
): HistoryCheckVerdict {
  // A whole operation can be lost only in formats with one record per operation, which are ordered by time.
  if (!isTruncated || !isOrderedByTime || verdict.kind !== 'broken' || verdict.anomaly === 'stale read')
    return verdict;
  return { kind: 'undecided', why: `${verdict.why}, unless the record that is cut off explains it` };
}

/** These are legal in any state, so they cannot violate a model on their own. */
const WRITE_VERBS = ['write', 'put', 'append'];

/** Returns `holds`, or `undecided` if too few operations succeeded to expose a violation. */
function downgradeIfVacuous(
  table: EventTable,
  pairs: PairedEvents,
  calledVerbs: readonly string[],
  notes: string[],
): HistoryCheckVerdict {
  const hasSucceeded = new Uint8Array(table.verbNames.length);
  forEachSuccess(table, pairs, (callRow) => {
    hasSucceeded[table.verb[callRow] ?? 0] = 1;
  });
  const succeededVerbs = table.verbNames.filter((_, verbIndex) => hasSucceeded[verbIndex] === 1);
  if (succeededVerbs.length === 0)
    return { kind: 'undecided', why: 'no operation ended ok, so there is nothing to check' };
  if (succeededVerbs.some((verb) => !WRITE_VERBS.includes(verb))) return { kind: 'holds' };
  if (calledVerbs.some(isReadVerb))
    return { kind: 'undecided', why: 'no read ended ok, so the writes cannot be checked' };
  notes.push('nothing was read, so the writes cannot be checked');
  return { kind: 'holds' };
}

/** Returns the verbs (operation names) of calls. The table also has the free-form text of `info` events. */
function findCalledVerbs(table: EventTable, { callRows }: PairedEvents): readonly string[] {
  const isCalled = new Uint8Array(table.verbNames.length);
  for (let id = 0; id < callRows.length; id++) {
    const verbIndex = table.verb[callRows[id] ?? 0] ?? 0;
    isCalled[verbIndex] = 1;
  }
  return table.verbNames.filter((_, verbIndex) => isCalled[verbIndex] === 1);
}

function listOperations(table: EventTable, pairs: PairedEvents): readonly ClientOperation[] {
  return Array.from({ length: pairs.size }, (_, id) => clientOperationAt(table, pairs, id));
}

/** Infers the model from the operations. Throws a `HistoryError` if the model is unknown or ambiguous. */
function guessObjectModel(operations: readonly ClientOperation[]): ModelName {
  const model = guessModel(operations);
  if (model !== undefined) return model;
  const pushOrPop = operations.find(({ f }) => /^(push|pop)$/i.test(f));
  if (pushOrPop === undefined) throw createNoModelError(operations);
  const problem = `${pushOrPop.f} may be that of a queue or a stack; name the model, such as fifo-queue (stacks are not checked)`;
  throw new HistoryError(pushOrPop.line, problem);
}

/** Runs a checker from `models/`, and adds its caveat, if any, to `notes`. */
function judgeObjects(
  model: ModelName,
  operations: readonly ClientOperation[],
  options: CheckOptions,
  notes: string[],
): Pick<HistoryCheckResult, 'operations' | 'keys' | 'verdict'> {
  const modelVerdict = judgeModel(model, operations, options);
  if (modelVerdict.kind === 'holds' && modelVerdict.note !== undefined) notes.push(modelVerdict.note);
  return {
    operations: operations.length,
    keys: countKeys(model, operations),
    verdict: toJudgedVerdict(modelVerdict),
  };
}

function toJudgedVerdict(verdict: ModelVerdict): HistoryCheckVerdict {
  if (verdict.kind === 'holds') return { kind: verdict.kind };
  return verdict.kind === 'undecided' ? { kind: verdict.kind, why: verdict.reason } : verdict;
}

/** Like `pairEvents`, for timestamps that contradict the order of the lines, which may be why it fails. */
function pairOrSuggestSorting(table: EventTable): PairedEvents {
  try {
    return pairEvents(table);
  } catch (error) {
    if (!(error instanceof HistoryError)) throw error;
    throw new HistoryError(
      error.line,
      `${error.problem}; or sort the events by their times (--sort-by-time)`,
    );
  }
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
  while (row < table.size && !isPresent(table.valueAt(row))) row++;
  return typeof (table.valueAt(row) ?? '') === 'object' ? undefined : 'register';
}
