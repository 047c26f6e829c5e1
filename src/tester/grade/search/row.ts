/** Sums up the runs of one situation. `verdicts.ts` decides its cells. */

import { addCoverage, type Coverage } from '../../../runner/run/recovery/coverage.ts';
import type { AcceptedKeys } from '../../../runner/search/accepted/accepted-keys.ts';
import { isUnchecked } from '../../../scenario/promises.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { NEW_LEADERS } from '../../nemesis/catalogue.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import { isBudgetSpent, isTried, mergeCrashPoints, needsOtherLoad } from '../../nemesis/tried-points.ts';
import type { CrashPoint, RareWork } from '../../plan/rounds/scripts.ts';
import { COLUMNS, type Column, findColumn, getReadChecker, listModels } from './checks.ts';
import type { RunGrade } from './graded-run.ts';
import type { OwnRun } from './planned-run.ts';
import type { RowFailure, RunFailure, SavedFailure } from './run-failure.ts';
import type { Situation } from './situations.ts';
import { isPromisedColumn, judgeCell, type RowCell } from './verdicts.ts';

export const CRASH_KINDS = ['kill', 'crash'] as const;
/** A row that has tested too little gets up to so many runs. */
const MAX_RUNS = { promised: 6, other: 2 };
/** A promised row goes on with its crash points up to this run. */
const MAX_CRASH_RUNS = 5;

export class Row {
  situation: Situation;
  readonly runs: RunGrade[] = [];
  /** The runs with the saved faults of earlier findings. They can fail a cell, but not pass it. */
  readonly repeats: RunGrade[] = [];
  readonly failures: RowFailure[] = [];
  /** The later rows that have had only this row's kind of fault. */
  readonly mixtures: Row[] = [];
  tested: Coverage | undefined;
  /** How many seeds its runs have used. */
  attemptCount = 0;
  /** Such a run is not among `runs`. */
  hasPassedShortRun = false;
  /** Whether one of its runs has broken a promise that is not accepted, even if it lists that failure as a known one. */
  hasBrokenPromise = false;
  /** The crash points that all rows had seen after the last pass, without their tries. */
  sharedPoints: readonly CrashPoint[] = [];
  /** The rounds of its next run around an action or a timer, as planned after the last pass. */
  rareRounds: RoundChoice | undefined;
  readonly scenario: Scenario;
  /** What fails without any fault also fails with one, even if the runs of this row have missed it. */
  readonly calm: Row | undefined;
  /** The kinds of its own runs that have been handed to a worker. */
  readonly #begun: OwnRun['kind'][] = [];

  constructor(situation: Situation, scenario: Scenario, calm?: Row) {
    this.situation = situation;
    this.scenario = scenario;
    this.calm = calm;
  }

  /** The models that the reads of all runs have met, beginning with the strongest. */
  get models(): readonly string[] {
    const checker = getReadChecker(this.scenario);
    const others = [...this.repeats, ...this.mixtures.flatMap(({ runs }) => runs)];
    const refuting = others.filter(({ failed }) => failed.includes(checker));
    return (this.calm?.models ?? listModels(this.scenario)).filter((model) =>
      [...this.runs, ...refuting].every(({ models }) => models.includes(model)),
    );
  }

  get cells(): readonly RowCell[] {
    return COLUMNS.map((column) => this.getCell(column));
  }

  get crashPoints(): readonly CrashPoint[] {
    const own = this.runs.flatMap(({ crashPoints = [] }) => crashPoints);
    return own.length === 0 ? [] : mergeCrashPoints([...own, ...this.sharedPoints]);
  }

  /** Those of its load, and those of an action or of timers, once for each kind of crash. */
  get listedPoints(): readonly CrashPoint[] {
    return [...this.crashPoints, ...CRASH_KINDS.flatMap((kind) => listRarePoints(this, kind))];
  }

  /** The points with which the next run goes on, if the last run has made progress, or another load may reach an urgent one. */
  get continuedPoints(): readonly CrashPoint[] | undefined {
    const countTries = (runs: readonly RunGrade[]): number =>
      mergeCrashPoints(runs.flatMap(({ crashPoints = [] }) => crashPoints)).flatMap(({ tried }) => tried)
        .length;
    const { crashPoints } = this;
    const runs = this.runs.filter((run) => run.crashPoints);
    const hasProgress = runs.length === 1 || countTries(runs) > countTries(runs.slice(0, -1));
    const isUrgent =
      runs.length < MAX_CRASH_RUNS &&
      this.scenario.roundLimits?.hasDefaultPace &&
      needsOtherLoad(crashPoints);
    const isDue = isUrgent || (hasProgress && !crashPoints.every(isTried));
    const hasLoss = this.listKnown().some(
      (failure) => failure.column !== 'reads' && this.#endsSearch(failure),
    );
    return isDue && !hasLoss ? crashPoints : undefined;
  }

  /** Whether the row of new leaders has seen none. */
  get hasKeptLeader(): boolean {
    return (
      this.situation.name === NEW_LEADERS &&
      this.runs.length > 0 &&
      this.runs.every(({ takeovers }) => takeovers === 0)
    );
  }

  /** Runs around an action or a timer have little load, so they do not replace the seeds that were asked for. */
  get seedCount(): number {
    return this.attemptCount - this.#begun.filter((kind) => kind === 'rare').length;
  }

  /** Whether its action has been refused in each run that was to end a host after it. */
  get lacksActionBeforeCrash(): boolean {
    const runs = this.runs.filter(({ rare }) => rare && this.situation.hasQuickAction);
    return runs.length > 0 && runs.every(({ rare, action }) => !rare?.kind && !action);
  }

  get nextRun(): OwnRun {
    const { situation, calm, repeats, attemptCount: attempt, rareRounds } = this;
    // Saved faults that have passed had restarts without crash points too.
    const isShortUseful = !calm?.hasFailed && (repeats.length === 0 || this.hasFailed);
    if (situation.shortRun && this.#begun.length === 0 && isShortUseful) return { kind: 'short' };
    return rareRounds ? { kind: 'rare', attempt, choice: rareRounds } : { kind: 'seeded', attempt };
  }

  beginOwnRun(): OwnRun {
    const run = this.nextRun;
    this.#begun.push(run.kind);
    if (run.kind !== 'short') this.attemptCount += 1;
    return run;
  }

  /** The failures that its own runs need not save again. */
  get marks(): readonly FailureMark[] {
    return this.listKnown()
      .filter((failure) => !(failure.isRetried && this.failures.includes(failure)))
      .map(({ checker, key, breaksPromise, isAccepted }) => ({ checker, key, breaksPromise, isAccepted }));
  }

  /** Whether another run may decide a cell. */
  get needsRun(): boolean {
    const { minRuns = 1, isPromised } = this.situation;
    if ((this.calm ?? this).hasFailed || this.isSettled) return this.runs.length === 0;
    const crashRunCount = this.runs.filter((run) => run.crashPoints).length;
    const hasBudget =
      crashRunCount < (isPromised ? MAX_CRASH_RUNS : MAX_RUNS.other) && !isBudgetSpent(this.crashPoints);
    if (this.runs.length < minRuns || (hasBudget && this.continuedPoints)) return true;
    return (
      this.runs.length < MAX_RUNS[isPromised && !this.hasFailed ? 'promised' : 'other'] &&
      !this.hasUndecidedRun &&
      this.cells.some(({ reason }) => reason !== undefined)
    );
  }

  /** Whether more runs would only show a known failure again. */
  get hasFailed(): boolean {
    return this.listKnown().some((failure) => this.#counts(failure) && this.#endsSearch(failure));
  }

  /** A failure that leaves the store free to pass must not hide one that does not. */
  #endsSearch({ isAccepted, breaksPromise }: RowFailure): boolean {
    return !isAccepted && (breaksPromise || !this.situation.isPromised);
  }

  /** Whether it has had the runs that it needs, without a failure that counts or an open promise. */
  get hasPassed(): boolean {
    const isDue = this.situation.plan !== undefined && (this.needsRun || this.rareRounds !== undefined);
    return !isDue && !this.hasFailed && !this.cells.some(({ isPromised, reason }) => isPromised && reason);
  }

  /** Whether the store has lost a write or has not recovered. */
  get isSpoiled(): boolean {
    return this.listKnown().some(spoilsRow);
  }

  /** A row without a star ends at such a failure, and leaves the cells unchecked that would need more runs. */
  get isSettled(): boolean {
    return !this.situation.isPromised && this.failures.length > 0 && this.isSpoiled && this.hasFailed;
  }

  get hasUndecidedRun(): boolean {
    return this.runs.some(({ reasons }) => Object.keys(reasons).length > 0);
  }

  /**
   * Whether the store has kept what it keeps without faults. Checkers that the scenario turns off do not count,
   * and neither do reads that it does not promise.
   */
  get isSurvived(): boolean {
    return COLUMNS.every((column) => {
      const { failures, reason } = this.getCell(column);
      return (
        !failures.some((failure) => this.#counts(failure)) &&
        (reason === undefined || !isPromisedColumn(this.scenario, column))
      );
    });
  }

  #counts({ checker, column, breaksPromise }: RowFailure): boolean {
    return column === 'reads'
      ? breaksPromise &&
          !(this.calm ?? this).failures.some((known) => known.column === column && known.breaksPromise)
      : !isUnchecked(this.scenario, checker);
  }

  addRun(grade: RunGrade): void {
    this.runs.push(grade);
    this.tested = addCoverage(this.tested, grade.tested);
  }

  /** The whole first run has the same restarts, so a pass adds nothing. After a loss, that run is left out. */
  addShortRun(grade: RunGrade, failures: readonly RowFailure[]): void {
    this.hasPassedShortRun = failures.length === 0 && Object.keys(grade.reasons).length === 0;
    if (!this.hasPassedShortRun) this.addRun(grade);
    if (failures.some((one) => spoilsRow(one) && one.breaksPromise && !one.isAccepted)) this.attemptCount = 1;
  }

  /** @param distinction what tells it from a known failure. One of the row's own runs replaces what saved faults have shown */
  addFailure(saved: SavedFailure, accepted: AcceptedKeys, distinction: 'key' | 'cause' = 'key'): RowFailure {
    const isAccepted = accepted.acceptsFailure(saved.key, [saved.releasedKeys]);
    const failure = { ...saved, isAccepted, column: findColumn(this.scenario, saved.checker) };
    const hasSameId = (known: RowFailure): boolean => known.diagnosis?.id === failure.diagnosis?.id;
    this.hasBrokenPromise ||= this.situation.isPromised && saved.breaksPromise && !isAccepted;
    const alike = this.listKnown().filter(
      (known) => isSameFailure(known, failure) && (isAccepted || !known.isAccepted),
    );
    const index = this.failures.findIndex(
      (known) =>
        known.isRetried && alike.includes(known) && hasSameId(known) && isSameFailure(failure, known),
    );
    if (index >= 0 && !failure.isRetried) this.failures[index] = failure;
    else if (!alike.some((known) => (distinction === 'key' && !known.isRetried) || hasSameId(known)))
      this.failures.push(failure);
    return failure;
  }

  listKnown(): readonly RowFailure[] {
    return [
      ...(this.calm?.failures ?? []),
      ...this.failures,
      ...this.mixtures.flatMap(({ failures }) => failures),
    ];
  }

  getCell(column: Column): RowCell {
    return judgeCell(this, column);
  }
}

/** Returns the points of rare work at which the row has tried this kind of crash, or was to. */
export function listRarePoints({ runs }: Pick<Row, 'runs'>, kind: RareWork['kind']): readonly CrashPoint[] {
  return mergeCrashPoints(runs.flatMap(({ rare }) => (rare?.kind === kind ? rare.points : [])));
}

function spoilsRow({ column }: RowFailure): boolean {
  return column === 'writes' || column === 'recovery';
}

export type FailureMark = Pick<RowFailure, 'checker' | 'key' | 'breaksPromise' | 'isAccepted'>;

/** The keys of stale reads differ only in how the checker has proved them. */
export function isSameFailure(known: FailureMark, { checker, key, breaksPromise }: RunFailure): boolean {
  const areBothStale = checker === 'register' && known.checker === checker && !known.isAccepted;
  return (known.key === key || areBothStale) && (known.breaksPromise || !breaksPromise);
}
