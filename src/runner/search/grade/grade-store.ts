/** The search of `orrery grade` for one store: which row gets the next run. README.md describes the order. */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { Budget } from '../../../base/os/budget.ts';
import { NO_FAILOVER } from '../../../sim/scenario/rounds/failover.ts';
import type { RoundLimits } from '../../../sim/scenario/rounds/limits.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { adviseDeletes, omitsDeletes } from '../../../sim/scenario/scenario.ts';
import { exploreRounds, NO_MOMENT } from '../explore/rounds/explore-rounds.ts';
import type { Trial, TrialResult } from '../explore/trial.ts';
import { chooseSituations, FIRST_ROWS, findIdleChoice, sortByLikelyFailure } from './choose-rows.ts';
import type { DueRun, EarlierCause } from './earlier-cause.ts';
import type { Grader, GradingOptions } from './grader.ts';
import { Row } from './row.ts';
import { RowRunner } from './row-runner.ts';
import type { Situation } from './situations.ts';
import { listSituations, planRun, SAVED_MIXTURES } from './situations.ts';
import { chooseExpectations, chooseSurvived, listMixtures, listRowsWithin } from './survived.ts';

export const AIMED = 'aimed';
/** Without a limit, these runs are made however slow the machine is. Three seeds begin with each of the likeliest faults. */
const [MIN_MIXED_RUNS, MIN_AIMED_RUNS] = [3, 5];
/** So many seeds make a short sweep, which confirms the CI settings. */
export const CONFIRMING_RUNS = 8;
/** The share of the remaining time that goes to more seeds. The rest goes to aimed runs. */
const SEED_SHARE = 1 / 4;
const NO_TIME = 'no time was left for aimed runs; raise --time';

export class StoreGrading {
  readonly scenario: Scenario;
  readonly rows: Row[] = [];
  /** The table shows these only if they fail. */
  readonly savedMixtures: readonly Row[];
  /** Why the chosen rows test no fault. */
  readonly obstacle: string | undefined;
  readonly remarks: string[] = [];
  /** The rows that apply, but were not chosen. Undefined unless rows were chosen. */
  readonly leftOut: readonly Situation[] | undefined;
  /** The row of mixed faults that the store has survived. */
  mixture: Row | undefined;
  readonly #options: GradingOptions;
  readonly #limits: RoundLimits;
  readonly #runner: RowRunner;

  constructor(scenario: Scenario, options: GradingOptions) {
    this.scenario = scenario;
    this.#options = options;
    this.#limits = must(scenario.roundLimits, 'rounds');
    if (scenario.baseline?.failover === 'none') this.remarks.push(`in the baseline, ${NO_FAILOVER}`);
    // The rows keep no scripted request beyond the set-up.
    if (!scenario.baseline?.obstacle && omitsDeletes({ ...scenario, acts: [] }))
      this.remarks.push(`deletes were not tested: the workload sends no delete${adviseDeletes(scenario)}`);
    if (this.#limits.busy?.hasBursts === false)
      this.remarks.push(
        'the busy machine has no bursts, because workload.every or workload.think sets the pace',
      );
    const all = listSituations(scenario);
    const chosen = options.rowNames && chooseSituations(all, options.rowNames);
    this.leftOut = chosen && all.filter((situation) => !situation.obstacle && !chosen.includes(situation));
    for (const situation of chosen ?? all) this.#addRow(situation);
    this.obstacle = options.rowNames && findIdleChoice(all, options.rowNames);
    this.savedMixtures = SAVED_MIXTURES.map((situation) => new Row(situation, scenario, this.rows[0]));
    this.#runner = new RowRunner(this.rows, this.#limits, options);
  }

  get shownRows(): readonly Row[] {
    return [...this.rows, ...this.savedMixtures.filter(({ failures }) => failures.length > 0)];
  }

  /** How long the store has run without a restart, if it has idled. */
  get uptimeTicks(): number | undefined {
    return this.#runner.timers?.ticks;
  }

  /** The `sometimes` assertions that no run has reached. */
  get unreachedGoals(): readonly string[] {
    const lists = this.rows.flatMap(({ runs }) =>
      runs.flatMap(({ unreached }) => (unreached ? [unreached] : [])),
    );
    return (lists[0] ?? []).filter((goal) => lists.every((list) => list.includes(goal)));
  }

  /** Faults would test nothing in a store that cannot be started, written or read, or that gets stuck by itself. */
  get cannotServe(): boolean {
    const { obstacle, norm, reasons = [] } = this.scenario.baseline ?? {};
    const { hasFailed, tested, failures } = must(this.rows[0], 'the row without faults');
    const isStuck = failures.some((one) => one.column === 'recovery' && one.breaksPromise && !one.isAccepted);
    return (
      isStuck ||
      obstacle !== undefined ||
      (reasons.length > 0 && norm === undefined) ||
      (hasFailed && !tested)
    );
  }

  async run(): Promise<void> {
    const { budget, seedCount, signal, earlier } = this.#options;
    const calm = must(this.rows[0], 'the row without faults');
    await this.#runEach([calm]);
    if (this.cannotServe) return;
    const rows = sortByLikelyFailure(this.rows);
    const failedBefore = earlier.flatMap(({ places }) => places.map(({ row }) => row.situation));
    const isUrgent = ({ situation }: Row): boolean =>
      failedBefore.some(
        ({ name, after, isPromised }) => isPromised && [name, after].includes(situation.name),
      );
    await this.#fillPromised(rows.filter(isUrgent));
    await this.#fillPromised(rows);
    if (!budget.isStopped) this.#options.onPromisedDone?.();
    await this.#playTwice(calm);
    await this.#finishSearch([...rows.filter(({ situation }) => !situation.plan), ...this.savedMixtures]);
    await this.#fill(rows.filter(({ situation }) => situation.after === undefined));
    for (const row of rows) row.situation = this.#revise(row.situation);
    await this.#fill(rows);
    await this.#finishSearch(rows);
    if (seedCount === undefined)
      await this.#addSeeds(this.leftOut ? budget : new Budget(SEED_SHARE * budget.leftMs, signal));
    if (!this.leftOut) await this.#mixSurvived();
    if (!this.leftOut && seedCount === undefined) await this.#aimFaults();
  }

  async #fillPromised(rows: readonly Row[]): Promise<void> {
    const promised = rows.filter(({ situation }) => situation.isPromised);
    await this.#fill(promised.filter(({ situation }) => situation.after === undefined));
    const ready = promised.filter(({ situation }) => this.#revise(situation) === situation);
    await this.#fill(ready);
    await this.#runner.findTimers(ready);
    await this.#fill([...new Set([...this.rows.slice(0, 1), ...ready])]);
    await this.#search((cause) => (cause.isOnlyMixed ? undefined : cause.findFurtherRun(ready)));
  }

  /** Gives the earlier causes of these rows the rest of their runs, in up to half of what is left of a stated time. */
  async #finishSearch(rows: readonly Row[]): Promise<void> {
    const { budget, fillsTable } = this.#options;
    const share = new Budget(fillsTable ? Infinity : budget.leftMs / 2);
    await this.#search(
      (cause) => cause.findUnrepeated(rows) ?? (share.isSpent ? undefined : cause.findFurtherRun(rows)),
    );
  }

  /** Makes the runs that the earlier causes ask for, until each has shown again. A row gets one run in each pass. */
  async #search(findRun: (cause: EarlierCause) => DueRun | undefined): Promise<void> {
    const { earlier, budget } = this.#options;
    while (!budget.isStopped) {
      const due = earlier.flatMap((cause) => (cause.isConfirmed ? [] : (findRun(cause) ?? [])));
      if (due.length === 0) return;
      await this.#runner.run(due.filter((run) => run === due.find(({ row }) => row === run.row)));
    }
  }

  async #playTwice(row: Row): Promise<void> {
    const { graders, firstSeed: seed, budget } = this.#options;
    const {
      situation,
      runs: [first],
    } = row;
    if (first?.digest === undefined || budget.isStopped) return;
    const task = {
      name: situation.name,
      seed,
      choice: planRun(situation, 0),
      known: row.marks,
      isRetry: true,
    };
    const { grade } = await must(graders[0], 'a worker').runRow(task);
    if (grade.digest !== first.digest)
      this.remarks.push(
        `warning: seed ${seed} gave two different runs, so findings may not repeat; \`verify\` shows where runs differ`,
      );
  }

  /** A fault must not be blamed for what another fault of its row does alone. */
  #revise(situation: Situation): Situation {
    const { after, obstacle, fallback, isPromised } = situation;
    const earlier = this.rows.find((row) => row.situation.name === after);
    if (!earlier?.isSpoiled || obstacle || (isPromised && !earlier.hasFailed)) return situation;
    return fallback
      ? this.#revise(fallback)
      : { ...situation, obstacle: `it already fails when ${earlier.situation.title}` };
  }

  /** Runs these rows until they have tested enough. Each pass is planned as a whole, so the number of workers does not matter. */
  async #fill(rows: readonly Row[]): Promise<void> {
    const { budget, seedCount = 0, fillsTable } = this.#options;
    const hasTime = ({ situation: { isPromised, isExtra } }: Row): boolean =>
      !budget.isStopped && ((isPromised && !isExtra) || fillsTable || !budget.isSpent);
    const isDue = (row: Row): boolean =>
      !row.situation.obstacle &&
      hasTime(row) &&
      (row.begunCount === 0 ||
        row.needsRun ||
        row.rareRun !== undefined ||
        (row.begunCount - row.rareCount < seedCount && !this.rows[0]?.hasFailed));
    await this.#search((cause) => cause.findUnrepeated(rows));
    // The likeliest rows get a run before the long ones with crash points.
    const hasAction = rows.some(({ situation }) => situation.hasQuickAction);
    const isFirst = (row: Row): boolean =>
      FIRST_ROWS.includes(row.situation.name) || (hasAction && row.needsShortRun);
    await this.#runEach(
      rows.filter((row) => isFirst(row) && isDue(row)),
      hasTime,
    );
    // So does an action. It then gets its kill too, unless a plain restart has just failed.
    for (const count of [0, 1])
      await this.#runEach(
        rows.filter((row) => row.situation.hasQuickAction && row.begunCount === count && isDue(row)),
        hasTime,
      );
    while (rows.some(isDue)) await this.#runEach(rows.filter(isDue), hasTime);
  }

  #addRow(situation: Situation): Row {
    const row = new Row(situation, this.scenario, this.rows[0]);
    const { kinds, actions } = situation.choice ?? this.#limits;
    // A mixture of one kind of fault can refute the row of that kind.
    if (situation.isExtra && kinds.length === 1 && actions.length === 0)
      this.rows.find((other) => other.situation.name === kinds[0])?.mixtures.push(row);
    this.rows.push(row);
    return row;
  }

  /** The mixed rounds come first, since they are the likeliest to fail after a first run has passed. */
  async #addSeeds(budget: Budget): Promise<void> {
    const isOpen = (row: Row): boolean => !row.situation.obstacle && row.isSurvived && !budget.isSpent;
    while (this.rows.some(isOpen)) await this.#runEach(rotate(this.rows, this.rows.length - 1), isOpen);
  }

  /** Sweeps the rounds that will be recommended for CI, and milder ones if those fail. */
  async #mixSurvived(): Promise<void> {
    const { budget, seedCount, fillsTable, signal } = this.#options;
    const minRuns = seedCount ?? (fillsTable ? MIN_MIXED_RUNS : 1);
    for (const situation of listMixtures(this.rows, this.#limits)) {
      if (this.mixture || budget.isStopped || (budget.isSpent && !fillsTable)) return;
      const [row, share] = [this.#addRow(situation), new Budget(budget.leftMs / 2, signal)];
      await this.#runEach(
        new Array(seedCount ?? CONFIRMING_RUNS).fill(row),
        () => seedCount !== undefined || (!row.hasFailed && (row.begunCount < minRuns || !share.isSpent)),
      );
      await this.#fill([row]);
      if (row.isSurvived) this.mixture = row;
    }
  }

  async #aimFaults(): Promise<void> {
    const { budget, firstSeed, graders, signal, fillsTable } = this.#options;
    const promised = chooseSurvived(this.rows, this.#limits, 'promised');
    const choice = promised ?? chooseSurvived(this.rows, this.#limits, 'all');
    if (choice === undefined || budget.isStopped) return;
    // The search begins with a run without faults, which the row does not count.
    let dueCount = fillsTable ? 1 + MIN_AIMED_RUNS : 0;
    const expectations = chooseExpectations(
      listRowsWithin(this.rows, choice, this.#limits),
      this.scenario,
      'all',
    );
    const situation: Situation = {
      name: AIMED,
      title: 'survived faults, aimed',
      isPromised: promised !== undefined,
      isExtra: true,
      choice,
    };
    let row: Row | undefined;
    const examined = new Set<string>();
    const runTrial = async (grader: Grader, trial: Trial): Promise<TrialResult> => {
      dueCount -= 1;
      const result = await grader.runTrial(trial, choice, expectations);
      const keys = result.failures.map(({ key }) => key).join();
      if (trial.rounds?.kind === 'calm' && keys === '') return result;
      // Aimed runs are not recorded, so the first with each kind of failure is repeated.
      const isNew = keys !== '' && !examined.has(keys);
      examined.add(keys);
      const task = {
        name: AIMED,
        seed: trial.seed,
        choice,
        trial: result.played ?? trial,
        known: row?.marks ?? [],
        isPromised: situation.isPromised,
      };
      const { failures = [], grade = result.tally, cutTask } = isNew ? await grader.runRow(task) : {};
      row ??= this.#addRow(situation);
      const isRepeated = result.failures.every(({ checker }) => grade.failed.includes(checker));
      this.#runner.addResult(
        { row },
        {
          failures,
          cutTask,
          grade: isRepeated ? grade : { ...grade, reasons: { tracer: `a failure did not repeat: ${keys}` } },
        },
      );
      return result;
    };
    if (budget.isSpent && !fillsTable) return void this.remarks.push(NO_TIME);
    const { rounds, points } = await exploreRounds(
      {
        seed: firstSeed,
        runners: graders.map((grader) => (trial) => runTrial(grader, trial)),
        isOutOfBudget: () => budget.isStopped || (budget.isSpent && dueCount <= 0),
        patience: Infinity,
        signal,
      },
      { ...this.#limits, kinds: choice.kinds },
    ).finally(() => this.#runner.cutFindings());
    if (row === undefined && !fillsTable && budget.isSpent) this.remarks.push(NO_TIME);
    if (rounds?.aimedRuns && points.planned === 0) this.remarks.push(NO_MOMENT);
  }

  #runEach(rows: readonly Row[], isWanted?: (row: Row) => boolean): Promise<void> {
    const runs = rows.map((row) => ({ row }));
    return this.#runner.run(runs, isWanted);
  }
}
