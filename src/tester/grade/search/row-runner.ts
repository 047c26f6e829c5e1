/** Hands the runs of a table to the workers, and gives their results to the rows and the earlier causes. */

import { must } from '../../../base/lib/assert.ts';
import { MAX_SEED } from '../../../base/lib/random.ts';
import { runInOrder } from '../../../base/os/run-in-order.ts';
import { planNearTrial } from '../../explore/search/near.ts';
import { shareCrashPoints } from '../../nemesis/tried-points.ts';
import type { RoundLimits } from '../../plan/rounds/limits.ts';
import type { Timers } from '../../services/baseline/find-timers.ts';
import { type DueRun, hasSameCause } from './earlier-cause.ts';
import type { CutTask, Grader, GradingOptions, RowResult, RowTask } from './grader.ts';
import type { OwnRun, PlannedRun, Retest } from './planned-run.ts';
import { needsTimers, planRareRun, toUnplayed } from './rare-runs.ts';
import type { Row } from './row.ts';
import type { RowFailure, SavedFailure } from './run-failure.ts';
import { planRun } from './situations.ts';
import { Standbys } from './standbys.ts';

interface DueCut {
  readonly row: Row;
  readonly task: CutTask;
  readonly failures: readonly RowFailure[];
}

export class RowRunner {
  timers: Timers | undefined;
  readonly #rows: readonly Row[];
  readonly #limits: RoundLimits;
  readonly #options: GradingOptions;
  readonly #standbys = new Standbys();
  readonly #dueCuts: DueCut[] = [];

  constructor(rows: readonly Row[], limits: RoundLimits, options: GradingOptions) {
    [this.#rows, this.#limits, this.#options] = [rows, limits, options];
  }

  /** Makes each of these runs, if its row is still wanted when its turn comes. */
  async run(runs: readonly DueRun[], isWanted: (row: Row) => boolean = () => true): Promise<void> {
    const { graders, firstSeed, signal, onBegin } = this.#options;
    // The earlier causes are asked before any result comes, so the number of workers does not matter.
    const open = this.#options.earlier.filter((cause) => !cause.isConfirmed);
    const searched = open.flatMap(({ places }) => places);
    const neededFiles = open.flatMap(({ failures }) =>
      failures.map(({ file }) => file.split(/[\\/]/).at(-1)),
    );
    const runRow = async (
      grader: Grader,
      { row, retest }: DueRun,
    ): Promise<[PlannedRun, RowResult] | undefined> => {
      if (!isWanted(row)) return undefined;
      const run = retest ?? row.beginOwnRun();
      onBegin?.(row, run.kind);
      // A known key may have another cause.
      const known = searched.some((place) => place.row === row) ? [] : row.marks;
      const task = run.kind === 'saved' ? beginRetest(run, firstSeed) : toTask(row, run, firstSeed);
      const isRetry = task.isRetry || neededFiles.includes(`${task.name}-${task.seed}.yaml`);
      const result = await grader.runRow({ ...task, known, isRetry, isPromised: row.situation.isPromised });
      // A run that an error has ended reports no points, and would be planned again for ever.
      const grade = { ...result.grade, rare: result.grade.rare ?? toUnplayed(task.choice?.plan) };
      return [run, { ...result, grade }];
    };
    await runInOrder(runs, {
      workers: graders.map((grader) => (run: DueRun) => runRow(grader, run)),
      shouldStop: () => false,
      signal,
      onResult: ({ row }, played) => played && this.addResult(row, ...played),
    });
    // Any sooner, what a row learns from the others would depend on the number of workers.
    const shared = shareCrashPoints(this.#rows.flatMap(({ crashPoints }) => crashPoints));
    for (const row of this.#rows) row.sharedPoints = shared;
    this.#planRareRuns();
    await this.cutFindings();
  }

  /** Lets the store idle once, if one of these rows would crash it at the points of its timers. */
  async findTimers(rows: readonly Row[]): Promise<void> {
    const { graders, firstSeed, budget, onBegin } = this.#options;
    const row = rows.find(needsTimers);
    if (this.timers || !row || budget.isStopped) return;
    onBegin?.(row, 'idle');
    this.timers = await must(graders[0], 'a worker').findTimers(firstSeed);
    this.#planRareRuns();
  }

  #planRareRuns(): void {
    for (const row of this.#rows) row.rareRounds = planRareRun(row, this.#rows, this.#limits, this.timers);
  }

  /** Replaces the evidence of the broken promises so far, which are already announced, by that of their cut runs. */
  async cutFindings(): Promise<void> {
    const { graders, interruption, onBegin, onRun } = this.#options;
    const cut = (grader: Grader, { row, task }: DueCut): Promise<readonly SavedFailure[]> => {
      onBegin?.(row, 'cut');
      return grader.cutFinding(task);
    };
    await runInOrder(this.#dueCuts.splice(0), {
      workers: graders.flatMap((grader) => (grader.isClosed ? [] : (due: DueCut) => cut(grader, due))),
      shouldStop: () => false,
      signal: interruption,
      onResult: ({ row, failures }, shorter) => {
        for (const failure of failures) {
          const cutFailure = shorter.find(({ key }) => key === failure.key);
          const unneeded = [failure, cutFailure].flatMap((one) => one?.unneeded ?? []);
          Object.assign(failure, cutFailure, { unneeded });
        }
        onRun(row);
      },
    });
  }

  addResult(row: Row, run: PlannedRun, { grade, failures, cutTask }: RowResult): void {
    const saved = run.kind === 'saved' ? run.saved : undefined;
    const { earlier, accepted, onRun } = this.#options;
    const found = failures.map((one) => {
      const causes = earlier.filter((cause) => cause.failures.some((old) => hasSameCause(old, one)));
      const distinction = saved || causes.some(({ isConfirmed }) => !isConfirmed) ? 'cause' : 'key';
      const failure = row.addFailure({ ...one, isRetried: saved !== undefined }, accepted, distinction);
      for (const { seen } of causes) seen.push({ row, failure, saved });
      return failure;
    });
    const listed = found.filter((one) => one.file === cutTask?.file && row.failures.includes(one));
    if (cutTask && listed.length > 0) this.#dueCuts.push({ row, task: cutTask, failures: listed });
    if (run.kind === 'short') row.addShortRun(grade, found);
    else {
      if (run.kind === 'saved' || run.kind === 'second') row.repeats.push(grade);
      else row.addRun(grade);
      for (const cause of earlier) cause.addRun(row, run, { grade, failures });
    }
    this.#standbys.excuse(this.#rows);
    onRun(row);
  }
}

function toTask(row: Row, run: OwnRun, firstSeed: number): Omit<RowTask, 'known'> {
  const { situation, runs } = row;
  const { name } = situation;
  if (run.kind === 'short') return { name, seed: firstSeed, choice: situation.shortRun };
  return {
    name,
    seed: (firstSeed + run.attempt) % (MAX_SEED + 1),
    choice: run.kind === 'rare' ? run.choice : planRun(situation, run.attempt, row.continuedPoints),
    // The short run has had the same seed.
    isRetry: run.attempt === 0 && runs.length > 0,
  };
}

function beginRetest({ saved, form }: Retest, firstSeed: number): Omit<RowTask, 'known'> {
  const { record, scenario, tactics } = saved.near;
  const cut = form === 'cut' ? saved.near.cut : undefined;
  saved.begunCount += 1;
  const index = form === 'reseeded' ? ++saved.reseededCount : 0;
  const trial = planNearTrial({ scenario: cut?.scenario ?? scenario, tactics }, firstSeed, index);
  const name = must(record.row, 'a row');
  return { name, seed: trial.seed, choice: undefined, trial, isRetry: true, wholeFile: cut?.wholeFile };
}
