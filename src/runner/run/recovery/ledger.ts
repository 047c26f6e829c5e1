/**
 * Accounts for each operation of a workload on services. An answer is judged by a checker, or excused by a line of the
 * scenario. Any other answer leaves the run undecided, so that nothing that a client has seen is dropped in silence.
 */

import { assert } from '../../../base/lib/assert.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { listOperationAccesses } from '../../../check/recovery/accesses.ts';
import { disagree, readBack } from '../../../check/recovery/read-back.ts';
import { isDefiniteAnswer, type RequestEvents, type TraceIndex } from '../../../check/trace/trace-index.ts';
import { type CheckerName, UNCHECKED } from '../../../scenario/expectation.ts';
import { findExpectedLoss, findStated, isUnchecked, listPromises } from '../../../scenario/promises.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findAtomicWorkload } from '../../../sim/workloads/workload-plan.ts';
import type { CheckerInput } from '../checker-input.ts';
import type { ClientHistory } from '../client-history.ts';
import { collectCalls } from '../judge-calls.ts';
import type { JudgedRow } from '../judged-row.ts';
import { findNorm } from './judge-recovery.ts';

/** The names are those of `result.json`. All other counts add up to `operations`. */
export interface Ledger {
  readonly operations: number;
  /** By checker. */
  readonly judged: Readonly<Record<string, number>>;
  /** By the line of the scenario, such as `register: unchecked`. */
  readonly excused: Readonly<Record<string, number>>;
  /** Requests without a response, and writes that may or may not have taken effect. */
  readonly unknown: number;
  /** Errors that say nothing about the data. They count for `recovery` and `availability`. */
  readonly errors: number;
  readonly unjudged: number;
}

type Entry =
  | { readonly kind: 'judged' | 'excused'; readonly by: string }
  | { readonly kind: 'unknown' | 'errors' | 'unjudged'; readonly by?: undefined };

type Run = Omit<CheckerInput, 'wanted'>;

/**
 * Returns the reads that another checker than `register` answers for, by request: the final reads of a key that is
 * lost, or on which the hosts disagree. That checker then does not pass, unless a line of `expect` allows it.
 */
function assignReads({ trace, scenario, wanted }: CheckerInput): ReadonlyMap<number, CheckerName> {
  const assigned = new Map<number, CheckerName>();
  if (scenario.workload?.target === undefined) return assigned;
  const accesses = listOperationAccesses(trace);
  const byKey = new Map<string, CheckerName>();
  // A loss fails the run anyway, and must not let a stated model pass.
  const judgesLoss =
    findStated(scenario, 'register') !== undefined &&
    listPromises(scenario).some((one) => one.checker === 'acknowledged-writes' && one.wanted === 'holds');
  // These two expectations are about the final reads too.
  if (trace.recoveryEnded && wanted !== 'broken' && wanted !== 'convergent')
    for (const { key, lost, latestReads } of readBack(accesses, trace)) {
      if (lost.length > 0 && judgesLoss) continue;
      if (disagree(latestReads)) byKey.set(key, 'convergence');
      if (lost.length > 0) byKey.set(key, 'acknowledged-writes');
    }
  const promised = listPromises(scenario).map(({ checker }) => checker);
  const hasDenyingHosts = Boolean(findNorm(scenario)?.denying);
  for (const { kind, key, value, call } of accesses) {
    if (kind !== 'read' || call.event.kind !== 'requested') continue;
    const isFinal = call.position > (trace.recoveryBegan?.position ?? Infinity);
    // Where followers refuse a read by calling its key missing, only `convergence` can say what that means.
    const checker = (isFinal && byKey.get(key)) || (hasDenyingHosts && value === null && 'convergence');
    if (checker && promised.includes(checker)) assigned.set(call.event.request, checker);
  }
  return assigned;
}

/** Returns the operations that `register` answers for. */
export function selectRegisterHistory(run: CheckerInput): ClientHistory {
  const assigned = assignReads(run);
  return assigned.size === 0 ? run.clients : run.clients.filter((_, request) => !assigned.has(request));
}

/** Returns undefined unless the run has a workload on services. */
export function keepLedger(run: Run, rows: readonly JudgedRow[]): Ledger | undefined {
  const { scenario, trace } = run;
  if (scenario.workload?.target === undefined) return undefined;
  const ownChecker = findAtomicWorkload(scenario.workload.kind)?.checker;
  const entries = ownChecker ? enterCalls(run, rows, ownChecker) : enterRequests(run, rows);
  const listOwn = (kind: Entry['kind']): readonly Entry[] => entries.filter((entry) => entry.kind === kind);
  const countBy = (kind: Entry['kind']): Record<string, number> =>
    Object.fromEntries([...Map.groupBy(listOwn(kind), ({ by }) => by)].map(([by, all]) => [by, all.length]));
  const ledger = {
    operations: ownChecker ? trace.calls.size : listRequests(trace).length,
    judged: countBy('judged'),
    excused: countBy('excused'),
    unknown: listOwn('unknown').length,
    errors: listOwn('errors').length,
    unjudged: listOwn('unjudged').length,
  };
  const { operations, judged, excused, ...others } = ledger;
  const sum = [judged, excused, others].flatMap(Object.values).reduce((total, count) => total + count, 0);
  assert(sum === operations, 'the counts of the ledger do not add up to', operations);
  return ledger;
}

/** For a run that would otherwise pass. */
export function doubtUnjudged(ledger: Ledger | undefined): readonly JudgedRow[] {
  if (!ledger?.unjudged) return [];
  const seen = `no checker has judged the answers to ${formatCount(ledger.unjudged, 'operation')}; let the workload read what it writes, or add expect: { register: ${UNCHECKED} }`;
  return [{ checker: 'workload', wanted: 'holds', verdict: 'undecided', met: false, seen }];
}

/** A scripted request without a client is plain HTTP, and no operation of the workload. */
function listRequests({ requests }: TraceIndex): readonly RequestEvents[] {
  return [...requests.values()].filter(({ requested: [call] }) => call?.event.client !== undefined);
}

function enterCalls(
  { trace, scenario }: Run,
  rows: readonly JudgedRow[],
  checker: CheckerName,
): readonly Entry[] {
  const entry = findJudge([checker], rows, scenario);
  return collectCalls(trace, scenario).map(({ outcome }) =>
    outcome === 'unknown' ? { kind: 'unknown' } : entry,
  );
}

function enterRequests(run: Run, rows: readonly JudgedRow[]): readonly Entry[] {
  const { trace, scenario, clients } = run;
  const wanted = findStated(scenario, 'register')?.wanted ?? 'holds';
  const assigned = assignReads({ ...run, wanted });
  const inHistory = new Set(clients.events);
  return listRequests(trace).map(({ id, requested: [call], replied: [reply], gaveUp }): Entry => {
    if (call === undefined || reply === undefined || gaveUp.length > 0) return { kind: 'unknown' };
    const { operation } = call.event;
    const { outcome, guess, isDeclined, isSilent } = reply.event;
    const isRead = operation.kind === 'read';
    if (!isDefiniteAnswer(outcome) && !isDeclined && guess?.result === undefined)
      return { kind: outcome.kind === 'unknown' && (isSilent || !isRead) ? 'unknown' : 'errors' };
    // All attempts of a write are one operation of the history.
    if (!inHistory.has(reply.event))
      return operation.token ? findAttemptExcuse(scenario) : { kind: 'unjudged' };
    const other = assigned.get(id);
    if (other !== undefined) return findJudge([other], rows, scenario);
    const isOfLoad = call.position < (trace.recoveryBegan?.position ?? Infinity);
    // That model compares only the last reads.
    if (isRead && isOfLoad && wanted === 'convergent') return { kind: 'excused', by: `register: ${wanted}` };
    const entry = findJudge(
      isRead && isOfLoad ? ['register'] : ['register', 'acknowledged-writes'],
      rows,
      scenario,
    );
    // An acknowledgement says something only if a read follows it.
    const isUnread = entry.kind === 'unjudged' && !isRead && scenario.workload?.reads.numerator === 0;
    return isUnread ? { kind: 'excused', by: 'reads: 0' } : entry;
  });
}

function findAttemptExcuse({ workload }: Scenario): Entry {
  return { kind: 'excused', by: workload?.repeats ? 'repeats' : 'overtaken' };
}

/** Returns the first of these checkers that had something to check, or else the line that has turned one of them off. */
function findJudge(checkers: readonly CheckerName[], rows: readonly JudgedRow[], scenario: Scenario): Entry {
  const judge = checkers.find((checker) => rows.some((row) => row.checker === checker && !row.vacuous));
  if (judge !== undefined) return { kind: 'judged', by: judge };
  const unchecked = checkers.find((checker) => isUnchecked(scenario, checker));
  const line = unchecked ? findStated(scenario, unchecked) : findExpectedLoss(scenario);
  return line ? { kind: 'excused', by: `${line.checker}: ${line.wanted}` } : { kind: 'unjudged' };
}
