/** Sums up the runs of one situation, and decides its cells. */

import { formatCount } from '../../../base/lib/words.ts';
import { BUSY, NEW_LEADERS } from '../../../sim/nemesis/catalogue.ts';
import type { RoundChoice } from '../../../sim/nemesis/plan/expand.ts';
import {
  isBudgetSpent,
  isTried,
  mergeCrashPoints,
  needsOtherLoad,
} from '../../../sim/nemesis/tried-points.ts';
import { RECOVERY_CHECKERS, UNCHECKED } from '../../../sim/scenario/expectation.ts';
import type { CrashPoint } from '../../../sim/scenario/rounds/scripts.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { Coverage } from '../../run/recovery/coverage.ts';
import { addCoverage } from '../../run/recovery/coverage.ts';
import type { AcceptedKeys } from '../accepted/accepted-keys.ts';
import type { Column } from './checks.ts';
import { COLUMNS, findColumn, findPromise, getReadChecker, listModels } from './checks.ts';
import type { RunGrade } from './graded-run.ts';
import type { RunFailure } from './run-failure.ts';
import type { Situation } from './situations.ts';

export interface SavedFailure extends RunFailure {
  /** The saved scenario, and the command that explains it. */
  readonly file: string;
  readonly command: string;
  readonly steps: readonly { readonly tick: number; readonly text: string }[];
  /** The run for the page, compressed. */
  readonly timeline: string;
  /** Whether only saved faults have shown it. */
  readonly isRetried?: boolean;
}

export interface RowFailure extends SavedFailure {
  readonly column: Column;
  readonly isAccepted: boolean;
}

/** `unchecked` also stands for what another failure of the row has kept from being checked. */
export type CellVerdict = 'passed' | 'failed' | 'undecided' | 'unchecked';

export interface RowCell {
  readonly verdict: CellVerdict;
  readonly isPromised: boolean;
  readonly failures: readonly RowFailure[];
  /** Why it is undecided. A cell can have failed a model that nobody has promised, and leave the promised one open. */
  readonly reason?: string | undefined;
}

/** A row that has read back fewer acknowledged writes has tested too little. */
const MIN_WRITES = 20;
/** Such a row gets up to so many runs. */
const MAX_RUNS = { promised: 6, other: 2 };
/** A promised row goes on with its crash points up to this run. */
const MAX_CRASH_RUNS = 5;
/** If one of these is undecided, no other verdict of the run means anything. */
export const PRECONDITIONS: readonly string[] = ['workload', 'fully-simulated', 'exercised', 'tracer'];

export class Row {
  situation: Situation;
  readonly runs: RunGrade[] = [];
  /** The runs with the saved faults of earlier findings. They can fail a cell, but not pass it. */
  readonly repeats: RunGrade[] = [];
  readonly failures: RowFailure[] = [];
  /** The later rows that have had only this row's kind of fault. */
  readonly mixtures: Row[] = [];
  tested: Coverage | undefined;
  /** How many of its runs have been handed to a worker. */
  begunCount = 0;
  shortRun: 'due' | 'running' | 'over' = 'due';
  /** Such a run is not among `runs`. */
  hasPassedShortRun = false;
  /** The crash points that all rows had seen after the last pass, without their tries. */
  sharedPoints: readonly CrashPoint[] = [];
  /** Its next run, if that belongs to an action or a timer. */
  rareRun: RoundChoice | undefined;
  readonly #scenario: Scenario;
  /** What fails without any fault also fails with one, even if the runs of this row have missed it. */
  readonly #calm: Row | undefined;

  constructor(situation: Situation, scenario: Scenario, calm?: Row) {
    this.situation = situation;
    this.#scenario = scenario;
    this.#calm = calm;
  }

  /** The models that the reads of all runs have met, beginning with the strongest. */
  get models(): readonly string[] {
    const checker = getReadChecker(this.#scenario);
    const others = [...this.repeats, ...this.mixtures.flatMap(({ runs }) => runs)];
    const refuting = others.filter(({ failed }) => failed.includes(checker));
    return (this.#calm?.models ?? listModels(this.#scenario)).filter((model) =>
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
      this.#scenario.roundLimits?.hasDefaultPace &&
      needsOtherLoad(crashPoints);
    const isDue = isUrgent || (hasProgress && !crashPoints.every(isTried));
    const hasLoss = this.listKnown().some((failure) => failure.column !== 'reads' && !failure.isAccepted);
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

  /** Its runs around an action or a timer have little load, so they do not replace the seeds that were asked for. */
  get rareCount(): number {
    return this.runs.filter(({ rare }) => rare).length;
  }

  /** Whether its action has been refused in each run that was to end a host after it. */
  get lacksActionBeforeCrash(): boolean {
    const runs = this.runs.filter(({ rare }) => rare && this.situation.hasQuickAction);
    return runs.length > 0 && runs.every(({ rare, action }) => !rare?.kind && !action);
  }

  /** Saved faults that have passed had restarts without crash points too. */
  get needsShortRun(): boolean {
    const isUseful = !this.#calm?.hasFailed && (this.repeats.length === 0 || this.hasFailed);
    return this.shortRun === 'due' && this.situation.shortRun !== undefined && isUseful;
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
    if ((this.#calm ?? this).hasFailed || this.#isSettled) return this.runs.length === 0;
    const crashRunCount = this.runs.filter((run) => run.crashPoints).length;
    const hasBudget =
      crashRunCount < (isPromised ? MAX_CRASH_RUNS : MAX_RUNS.other) && !isBudgetSpent(this.crashPoints);
    if (this.runs.length < minRuns || (hasBudget && this.continuedPoints)) return true;
    return (
      this.runs.length < MAX_RUNS[isPromised && !this.hasFailed ? 'promised' : 'other'] &&
      !this.#hasUndecidedRun &&
      this.cells.some(({ reason }) => reason !== undefined)
    );
  }

  /** Whether more runs would only show a known failure again. */
  get hasFailed(): boolean {
    return this.listKnown().some(
      (failure) =>
        this.#counts(failure) && !failure.isAccepted && (failure.breaksPromise || !this.situation.isPromised),
    );
  }

  /** Whether the store has lost a write or has not recovered. */
  get isSpoiled(): boolean {
    return this.listKnown().some(spoilsRow);
  }

  /** A row without a star ends at such a failure, and leaves the cells unchecked that would need more runs. */
  get #isSettled(): boolean {
    return !this.situation.isPromised && this.failures.length > 0 && this.isSpoiled && this.hasFailed;
  }

  get #wasIdle(): boolean {
    return this.situation.name === BUSY && this.tested?.busy === undefined;
  }

  get #hasUndecidedRun(): boolean {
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
        (reason === undefined || !this.#isPromised(column))
      );
    });
  }

  #counts({ checker, column, breaksPromise }: RowFailure): boolean {
    return column === 'reads'
      ? breaksPromise &&
          !(this.#calm ?? this).failures.some((known) => known.column === column && known.breaksPromise)
      : !this.#scenario.expectations.some((named) => named.checker === checker && named.wanted === UNCHECKED);
  }

  addRun(grade: RunGrade): void {
    this.runs.push(grade);
    this.tested = addCoverage(this.tested, grade.tested);
  }

  /** The whole first run has the same restarts, so a pass adds nothing. After a loss, that run is left out. */
  addShortRun(grade: RunGrade, failures: readonly RowFailure[]): void {
    this.shortRun = 'over';
    this.hasPassedShortRun = failures.length === 0 && Object.keys(grade.reasons).length === 0;
    if (!this.hasPassedShortRun) this.addRun(grade);
    if (failures.some((one) => spoilsRow(one) && one.breaksPromise && !one.isAccepted)) this.begunCount = 1;
  }

  /** @param distinction what tells it from a known failure. One of the row's own runs replaces what saved faults have shown */
  addFailure(saved: SavedFailure, accepted: AcceptedKeys, distinction: 'key' | 'cause' = 'key'): RowFailure {
    const isAccepted = accepted.acceptsFailure(saved.key, [saved.releasedKeys]);
    const failure = { ...saved, isAccepted, column: findColumn(this.#scenario, saved.checker) };
    const hasSameId = (known: RowFailure): boolean => known.diagnosis?.id === failure.diagnosis?.id;
    const alike = this.listKnown().filter((known) => isSameFailure(known, failure));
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
      ...(this.#calm?.failures ?? []),
      ...this.failures,
      ...this.mixtures.flatMap(({ failures }) => failures),
    ];
  }

  getCell(column: Column): RowCell {
    const { obstacle, isExtra, isPromised: isRowPromised } = this.situation;
    if (obstacle !== undefined) return { verdict: 'unchecked', isPromised: false, failures: [] };
    const isPromised = isRowPromised && this.#isPromised(column);
    const failures =
      this.runs.length + this.repeats.length === 0
        ? []
        : this.listKnown().filter((failure) => failure.column === column);
    const isOwn = (checker: string): boolean => findColumn(this.#scenario, checker) === column;
    const passed = this.runs.flatMap((run) => run.passed.filter(isOwn));
    const reason = this.#findReason(isOwn, [...passed, ...failures.map(({ checker }) => checker)]);
    const mustDecide = isPromised && (!isExtra || this.#hasUndecidedRun);
    if (failures.length > 0) {
      const isOpen = mustDecide && failures.every(({ breaksPromise }) => !breaksPromise);
      return { verdict: 'failed', isPromised, failures, reason: isOpen ? reason : undefined };
    }
    if (reason !== undefined && this.#isSettled && !this.#hasUndecidedRun)
      return { verdict: 'unchecked', isPromised, failures };
    if (reason !== undefined) return { verdict: 'undecided', isPromised: mustDecide, failures, reason };
    const hasLostWrite = this.listKnown().some((failure) => failure.column === 'writes');
    const hasOneOpinion =
      column === 'agreement' &&
      this.#scenario.hosts.every(({ process }) => process?.state === undefined) &&
      (this.#scenario.baseline?.norm?.reading === 1 ||
        this.#scenario.baseline?.forwardsReads ||
        (this.#calm ?? this).runs.every((run) => run.hasOneOpinion));
    const isHidden =
      passed.length === 0 ||
      this.#wasIdle ||
      this.hasKeptLeader ||
      hasOneOpinion ||
      (column === 'reads' && hasLostWrite);
    return { verdict: isHidden ? 'unchecked' : 'passed', isPromised, failures };
  }

  #isPromised(column: Column): boolean {
    const checkers = [...RECOVERY_CHECKERS, getReadChecker(this.#scenario)];
    const checker = checkers.find((name) => findColumn(this.#scenario, name) === column);
    return checker === undefined || findPromise(this.#scenario, checker) !== undefined;
  }

  #findReason(isOwn: (checker: string) => boolean, decided: readonly string[]): string | undefined {
    if (this.situation.isExtra && this.repeats.length > 0) return undefined;
    if (this.runs.length === 0 && this.hasPassedShortRun)
      return 'it has had only a short run without crash points';
    if (this.runs.length === 0) return `it has had no run${this.repeats.length > 0 ? ' of its own' : ''}`;
    const [, reason] =
      this.runs
        .flatMap(({ reasons }) => Object.entries(reasons))
        .find(([checker]) => isOwn(checker) || PRECONDITIONS.includes(checker)) ?? [];
    const idle = this.runs
      .flatMap((run) => run.idle)
      .find(
        (checker) =>
          isOwn(checker) &&
          !decided.includes(checker) &&
          this.runs.every((run) => run.idle.includes(checker)),
      );
    return reason ?? this.#findGap() ?? (idle && `the checker ${idle} had nothing to check`);
  }

  #findGap(): string | undefined {
    const { tested, situation } = this;
    if (tested === undefined) return 'an error has ended each run';
    const { faults, writesReadBack, actions = {} } = tested;
    // Each action has a row of its own, in which no fault keeps it from succeeding.
    const [name, { reason = 'it was not begun' } = {}] =
      Object.entries(actions).find(([, { succeeded }]) => situation.plan && succeeded === 0) ?? [];
    if (name !== undefined) return `the action ${name} has not succeeded: ${reason}`;
    if (this.lacksActionBeforeCrash) return 'the action has not succeeded in any run with a crash';
    if (this.#calm && Object.keys({ ...faults, ...actions }).length === 0) return 'no fault took effect';
    if (this.#wasIdle && this.#scenario.roundLimits?.busy?.hasBursts) return 'no burst took effect';
    const diskGap = findDiskGap(situation, this.runs);
    if (diskGap !== undefined) return diskGap;
    const { minRuns = 1, hostCount = 0 } = situation;
    const hitCount = new Set(this.runs.flatMap(({ hitHosts = [] }) => hitHosts)).size;
    if (hitCount < hostCount) return `only ${hitCount} of ${hostCount} hosts were hit`;
    if (this.runs.length < minRuns) return `only ${this.runs.length} of ${minRuns} hosts were hit`;
    return writesReadBack < MIN_WRITES
      ? `only ${formatCount(writesReadBack, 'acknowledged write')} could be read back`
      : undefined;
  }
}

function spoilsRow({ column }: RowFailure): boolean {
  return column === 'writes' || column === 'recovery';
}

/** A fault of the disk tests nothing unless the store has met its error. */
export function findDiskGap({ plan, choice }: Situation, runs: readonly RunGrade[]): string | undefined {
  if (!plan || runs.some(({ refusedWrites }) => refusedWrites !== 0)) return undefined;
  if (choice?.kinds.includes('full'))
    return 'no full disk has refused a write of data; a larger workload.valueSize uses up reserved space';
  return choice?.kinds.includes('eio')
    ? 'no sync has failed; make the store sync its writes, or remove eio from swarm.faults'
    : undefined;
}

export type FailureMark = Pick<RowFailure, 'checker' | 'key' | 'breaksPromise' | 'isAccepted'>;

/** The keys of stale reads differ only in how the checker has proved them. */
export function isSameFailure(known: FailureMark, { checker, key, breaksPromise }: RunFailure): boolean {
  const areBothStale = checker === 'register' && known.checker === checker && !known.isAccepted;
  return (known.key === key || areBothStale) && (known.breaksPromise || !breaksPromise);
}
