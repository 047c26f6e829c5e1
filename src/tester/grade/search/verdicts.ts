/**
 * Decides the cells of a table, and the verdict of its store. The first rule that applies decides. A cell is:
 *
 * 1. `unchecked`, if the row does not apply to the store.
 * 2. `failed`, if the column has a failure in this row, in the row without faults, or in a mixture of only this fault.
 * 3. `undecided`, if a checker was undecided in some run, if each run has a gap (see `gaps.ts`), or if the runs together
 *    have hit too few hosts, reached none of their crash points, or read back too few writes. A row without a star that
 *    has ended at a loss gets `unchecked` instead.
 * 4. `unchecked`, if the runs could not have shown such a failure: see `isBlind`.
 * 5. `passed`.
 *
 * A store is:
 *
 * 1. `failed`, if a promised row has a failure that breaks a promise and is not accepted.
 * 2. `undecided`, if a promised cell has a reason to be undecided, or the grading has left something else open.
 * 3. `passed`.
 */

import { assert } from '../../../base/lib/assert.ts';
import { formatCount } from '../../../base/lib/words.ts';
import type { Coverage } from '../../../runner/run/recovery/coverage.ts';
import { RECOVERY_CHECKERS } from '../../../scenario/expectation.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { BUSY } from '../../nemesis/catalogue.ts';
import { isMissed } from '../../nemesis/tried-points.ts';
import type { CrashPoint } from '../../plan/rounds/scripts.ts';
import { type Column, findColumn, findPromise, getReadChecker } from './checks.ts';
import { listGaps } from './gaps.ts';
import type { RunGrade } from './graded-run.ts';
import type { RowFailure } from './run-failure.ts';
import type { Situation } from './situations.ts';

export type CellVerdict = 'passed' | 'failed' | 'undecided' | 'unchecked';

export interface RowCell {
  readonly verdict: CellVerdict;
  readonly isPromised: boolean;
  readonly failures: readonly RowFailure[];
  /** Why it is undecided. A cell can have failed a model that nobody has promised, and leave the promised one open. */
  readonly reason?: string | undefined;
}

export type StoreVerdict = Exclude<CellVerdict, 'unchecked'>;

/** All that a verdict depends on. `Row` documents these. */
interface RowFacts {
  readonly scenario: Scenario;
  readonly situation: Situation;
  readonly calm: RowFacts | undefined;
  readonly runs: readonly RunGrade[];
  readonly repeats: readonly RunGrade[];
  readonly failures: readonly RowFailure[];
  readonly cells: readonly RowCell[];
  readonly tested: Coverage | undefined;
  readonly listedPoints: readonly CrashPoint[];
  readonly hasPassedShortRun: boolean;
  readonly hasUndecidedRun: boolean;
  readonly hasKeptLeader: boolean;
  readonly lacksActionBeforeCrash: boolean;
  readonly isSettled: boolean;
  readonly hasFailed: boolean;
  readonly hasBrokenPromise: boolean;
  listKnown(): readonly RowFailure[];
}

/** A row that has read back fewer acknowledged writes has tested too little. */
const MIN_WRITES = 20;

export function judgeCell(row: RowFacts, column: Column): RowCell {
  const { scenario, situation, runs, repeats, hasUndecidedRun } = row;
  if (situation.obstacle !== undefined) return { verdict: 'unchecked', isPromised: false, failures: [] };

  const isPromised = situation.isPromised && isPromisedColumn(scenario, column);
  // A row that only uses spare time may test too little without keeping the store from passing.
  const mustDecide = isPromised && (!situation.isExtra || hasUndecidedRun);
  const hasRun = runs.length + repeats.length > 0;
  const failures = hasRun ? row.listKnown().filter((failure) => failure.column === column) : [];
  const reason = findReason(row, column);
  if (failures.length > 0) {
    const isOpen = mustDecide && failures.every(({ breaksPromise }) => !breaksPromise);
    return { verdict: 'failed', isPromised, failures, reason: isOpen ? reason : undefined };
  }

  // A row without a star ends at its first loss, so its other cells lack runs on purpose.
  const hasEndedEarly = row.isSettled && !hasUndecidedRun;
  if (reason !== undefined && !hasEndedEarly)
    return { verdict: 'undecided', isPromised: mustDecide, failures, reason };
  if (reason !== undefined || isBlind(row, column)) return { verdict: 'unchecked', isPromised, failures };
  return { verdict: 'passed', isPromised, failures };
}

/** @param isOpen whether the grading is unfinished, had an error, or has not reached a `sometimes` assertion */
export function judgeStore(rows: readonly RowFacts[], isOpen: boolean): StoreVerdict {
  const hasBug = ({ situation, failures }: RowFacts): boolean =>
    situation.isPromised && failures.some(({ breaksPromise, isAccepted }) => breaksPromise && !isAccepted);
  if (rows.some(hasBug)) return 'failed';
  assert(
    !rows.some((row) => row.hasBrokenPromise),
    'a run has broken a promise, but no row lists the failure',
  );
  const hasOpenCell = ({ cells }: RowFacts): boolean =>
    cells.some(({ isPromised, reason }) => isPromised && reason !== undefined);
  return isOpen || rows.some(hasOpenCell) ? 'undecided' : 'passed';
}

export function isPromisedColumn(scenario: Scenario, column: Column): boolean {
  const checkers = [...RECOVERY_CHECKERS, getReadChecker(scenario)];
  const checker = checkers.find((name) => findColumn(scenario, name) === column);
  return checker === undefined || findPromise(scenario, checker) !== undefined;
}

/** Says why the runs do not decide this column. */
function findReason(row: RowFacts, column: Column): string | undefined {
  const { scenario, situation, runs, repeats } = row;
  // A row of earlier mixtures has no runs of its own, and is shown only for its failures.
  if (situation.isExtra && repeats.length > 0) return undefined;
  if (runs.length === 0 && row.hasPassedShortRun) return 'it has had only a short run without crash points';
  if (runs.length === 0) return `it has had no run${repeats.length > 0 ? ' of its own' : ''}`;

  const gaps = runs.map((run) => listGaps(run, row, (checker) => findColumn(scenario, checker) === column));
  const undecided = gaps.flat().find(({ kind }) => kind === 'undecided');
  if (undecided) return undecided.reason;
  if (gaps.every(({ length }) => length > 0)) return gaps[0]?.[0]?.reason;

  if (row.lacksActionBeforeCrash) return 'the action has not succeeded in any run with a crash';
  const { listedPoints } = row;
  if (listedPoints[0] && listedPoints.every(isMissed) && !row.hasFailed)
    return `none of its crash points was reached again, such as \`${listedPoints[0].name}\`; let the store do that work each time, or raise recovery`;
  const { minRuns = 1, hostCount = 0 } = situation;
  const hitCount = new Set(runs.flatMap(({ hitHosts = [] }) => hitHosts)).size;
  if (hitCount < hostCount) return `only ${hitCount} of ${hostCount} hosts were hit`;
  if (runs.length < minRuns) return `only ${runs.length} of ${minRuns} hosts were hit`;
  const { writesReadBack = 0 } = row.tested ?? {};
  return writesReadBack < MIN_WRITES
    ? `only ${formatCount(writesReadBack, 'acknowledged write')} could be read back`
    : undefined;
}

/** Whether the runs could not have shown a failure in this column. Unlike a gap, this does not keep the store from passing. */
function isBlind(row: RowFacts, column: Column): boolean {
  const hasPassed = row.runs.some(({ passed }) =>
    passed.some((checker) => findColumn(row.scenario, checker) === column),
  );
  const wasNeverBusy = row.situation.name === BUSY && row.tested?.busy === undefined;
  if (!hasPassed || wasNeverBusy || row.hasKeptLeader) return true;
  if (column === 'agreement') return !comparesCopies(row);
  // A read cannot be judged against a write that is lost.
  return column === 'reads' && row.listKnown().some((failure) => failure.column === 'writes');
}

/** Whether `convergence` sees the copies of at least two hosts, by their `state` or by their reads. */
function comparesCopies({ scenario: { hosts, baseline }, calm, runs }: RowFacts): boolean {
  if (hosts.some(({ process }) => process?.state !== undefined)) return true;
  if (baseline?.norm?.reading === 1 || baseline?.forwardsReads) return false;
  return (calm?.runs ?? runs).some((run) => !run.hasOneOpinion);
}
