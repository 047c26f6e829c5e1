import { countKeys } from './count-keys.ts';
import { dropVersions, markRefusedAsFailed } from './history/adjust-results.ts';
import { iterateOperations } from './history/client-operations.ts';
import type { EventTable } from './history/event-table.ts';
import { HistoryError } from './history/history-error.ts';
import { splitTuples } from './history/independent-keys.ts';
import {
  addLatestCalls,
  clearResultsInCalls,
  hasOnlyCompletions,
  moveCallsEarly,
} from './history/missing-calls.ts';
import { findOutOfOrderRow, orderByTime } from './history/order-by-time.ts';
import { type PairedEvents, pairEvents } from './history/pair-events.ts';
import { applyReadings, withReadings } from './history/readings.ts';
import { commonFamily, normalizeVerbs } from './history/verb-names.ts';
import { judgeFromInitialValues } from './initial-values.ts';
import { isPresent } from './json-shapes.ts';
import { createNoModelError, guessModel, judgeModel, type ModelName } from './judge-model.ts';
import { canJudgeAsRegisters, judgeRegisters } from './judge-registers.ts';
import type { CheckOptions, Finding, HistoryCheckResult, HistoryCheckVerdict } from './judged-events.ts';
import { addLenientReading } from './lenient-readings.ts';
import type { ModelVerdict } from './models/object-model.ts';
import { NO_SUCCESSFUL_READ } from './observations.ts';
import type { ClientOperation } from './operation.ts';

/**
 * Entry point for checking a client history from any system, used by the `check` command and the library.
 * Normalizes the parsed events, pairs calls with their completions, picks a model unless `options` names one,
 * and runs that model's checker. Modifies `table` in place, so the same table cannot be checked twice.
 * @throws HistoryError if the events are not a valid history of the model
 */
export function judgeEvents(table: EventTable, options: CheckOptions = {}): HistoryCheckResult {
  const notes = [...table.notes];
  const lacksCalls = hasOnlyCompletions(table);
  normalizeVerbs(table, options.model?.endsWith('queue'));
  const sortsByTime = options.sortByTime === true || table.isOrderedByTime;
  if (sortsByTime) orderByTime(table);
  else if (table.unreadableTime !== undefined)
    notes.push(
      `times such as that of line ${table.unreadableTime.line} are not understood; the order of the lines is used`,
    );
  const outOfOrderRow = sortsByTime ? undefined : findOutOfOrderRow(table);
  if (outOfOrderRow !== undefined)
    notes.push(
      `line ${table.line[outOfOrderRow]} is earlier than a line above it; the order of the lines is used (--sort-by-time sorts by timestamp)`,
    );
  if (lacksCalls) addLatestCalls(table);
  table.summarizeTimes();
  splitTuples(table, options.independent);
  notes.push(...dropVersions(table));
  if (lacksCalls) clearResultsInCalls(table);
  notes.push(...table.unread.formatNotes());
  if (table.isTruncated) notes.push('the file ends within its last record, which is left out');

  const pairs = outOfOrderRow === undefined ? pairEvents(table) : pairOrSuggestSorting(table);
  if (pairs.size === 0)
    throw new HistoryError(1, 'no operation in it; expected invoke events and their completions');
  markRefusedAsFailed(table, pairs);
  applyReadings(table, pairs, options);
  const result = (lacksCalls ? judgeWithoutCalls : judgePairs)(table, pairs, options);
  return {
    ...result,
    verdict: downgradeIfTruncated(table, result.verdict),
    notes: [...notes, ...result.notes],
  };
}

/** A pass must hold for the latest possible calls, and a violation for the earliest. */
function judgeWithoutCalls(
  table: EventTable,
  pairs: PairedEvents,
  options: CheckOptions,
): HistoryCheckResult {
  const latest = judgePairs(table, pairs, options);
  const note = 'the history has no invoke events, so only the order in which operations ended is known';
  if (latest.verdict.kind !== 'broken') return { ...latest, notes: [note, ...latest.notes] };
  moveCallsEarly(table, pairs);
  const earliest = judgePairs(table, pairEvents(table), { ...options, model: latest.model });
  if (earliest.verdict.kind === 'broken') return { ...earliest, notes: [note, ...earliest.notes] };
  const advice =
    latest.model === 'list-append' || latest.model === 'rw-register'
      ? ', or name a level without real time (--isolation serializable)'
      : '';
  const why = `unless operations overlapped: ${latest.verdict.why}; record their invoke events${advice}`;
  return { ...earliest, verdict: { kind: 'undecided', why }, notes: [note] };
}

function judgePairs(table: EventTable, pairs: PairedEvents, options: CheckOptions): HistoryCheckResult {
  const history = new PairedHistory(table, pairs);
  const model =
    options.model ?? guessColumnModel(table, history.verbs) ?? guessObjectModel(history.getOperations());
  const finding = addLenientReading(history.judge(model, options), {
    model,
    options,
    listOperations: () => iterateOperations(table, pairs),
    judgeWith: (reading) =>
      withReadings(table, pairs, reading, () => {
        try {
          return new PairedHistory(table, pairs).judge(reading.model ?? model, options);
        } catch (error) {
          // The reading does not fit this history, as when texts that are appended become numbers.
          if (error instanceof HistoryError)
            return { verdict: { kind: 'undecided', why: error.problem }, notes: [] };
          throw error;
        }
      }),
  });
  const isFinalOnly = model === 'pn-counter' && options.model === undefined;
  const notes = isFinalOnly ? [FINAL_READS_NOTE, ...finding.notes] : finding.notes;
  const keys = canJudgeAsRegisters(model, history.verbs)
    ? Math.max(1, table.keyNames.length - 1)
    : countKeys(model, history.getOperations());
  return { model, operations: pairs.size, keys, ...finding, notes };
}

const FINAL_READS_NOTE =
  'only final reads are checked, as in Maelstrom; use --model counter to check all reads';

/** Registers and stores are checked on the table's columns, all other models on one object per operation. */
class PairedHistory {
  readonly verbs: readonly string[];
  readonly #table: EventTable;
  readonly #pairs: PairedEvents;
  #operations: readonly ClientOperation[] | undefined;

  constructor(table: EventTable, pairs: PairedEvents) {
    this.#table = table;
    this.#pairs = pairs;
    this.verbs = findCalledVerbs(table, pairs);
  }

  getOperations(): readonly ClientOperation[] {
    this.#operations ??= [...iterateOperations(this.#table, this.#pairs)];
    return this.#operations;
  }

  judge(model: ModelName, options: CheckOptions): Finding {
    const { verbs } = this;
    const finding = judgeFromInitialValues(
      {
        model,
        verbs,
        listOperations: () => this.#operations ?? iterateOperations(this.#table, this.#pairs),
        judge: (getInitial) =>
          canJudgeAsRegisters(model, verbs)
            ? judgeRegisters(this.#table, this.#pairs, { ...options, getInitial })
            : toFinding(judgeModel(model, this.getOperations(), { ...options, getInitial })),
      },
      options,
    );
    // The system did answer reads. It is the user who has asked to accept all of them.
    const { verdict, notes } = finding;
    if (!this.#table.hasIgnoredReads || verdict.kind !== 'undecided' || verdict.why !== NO_SUCCESSFUL_READ)
      return finding;
    return {
      verdict: { kind: 'holds' },
      notes: [...notes, 'every read returned nil, and none of them is checked'],
    };
  }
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

/** Returns the verbs (operation names) of calls. The table also has the free-form text of `info` events. */
function findCalledVerbs(table: EventTable, { callRows }: PairedEvents): readonly string[] {
  const isCalled = new Uint8Array(table.verbNames.length);
  for (let id = 0; id < callRows.length; id++) {
    const verbIndex = table.verb[callRows[id] ?? 0] ?? 0;
    isCalled[verbIndex] = 1;
  }
  return table.verbNames.filter((_, verbIndex) => isCalled[verbIndex] === 1);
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

function toFinding(verdict: ModelVerdict): Finding {
  if (verdict.kind === 'holds')
    return { verdict: { kind: 'holds' }, notes: verdict.note === undefined ? [] : [verdict.note] };
  return {
    verdict: verdict.kind === 'undecided' ? { kind: 'undecided', why: verdict.reason } : verdict,
    notes: [],
  };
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
