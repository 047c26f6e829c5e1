/**
 * The search of `orrery grade` for one store. `run` lists its stages. A stage makes passes, in which each due row gets one
 * run. A pass is planned before any of its results comes, so the number of workers does not matter.
 */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { Budget } from '../../../base/os/budget.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { NO_FAILOVER } from '../../plan/rounds/failover.ts';
import type { RoundLimits } from '../../plan/rounds/limits.ts';
import { adviseDeletes, omitsDeletes } from '../../services/report/gaps.ts';
import { aimFaults } from './aim-faults.ts';
import { chooseSituations, FIRST_ROWS, findIdleChoice, sortByLikelyFailure } from './choose-rows.ts';
import type { DueRun, EarlierCause } from './earlier-cause.ts';
import type { GradingOptions } from './grader.ts';
import { CRASH_KINDS, Row } from './row.ts';
import { RowRunner } from './row-runner.ts';
import type { RunFailure } from './run-failure.ts';
import { listSituations, planRun, SAVED_MIXTURES, type Situation } from './situations.ts';
import { listMixtures } from './survived.ts';

/** Without a limit, these runs are made however slow the machine is. Three seeds begin with each of the likeliest faults. */
const MIN_MIXED_RUNS = 3;
/** So many seeds make a short sweep, which confirms the CI settings. */
export const CONFIRMING_RUNS = 8;
/** The share of the remaining time that goes to more seeds. The rest goes to aimed runs. */
const SEED_SHARE = 1 / 4;

export class StoreGrading {
  readonly scenario: Scenario;
  readonly rows: Row[] = [];
  /** The table shows these only if they fail. */
  readonly savedMixtures: readonly Row[];
  /** Why the store cannot pass, whatever its cells say. */
  obstacle: string | undefined;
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

  /** The stages, in their order. After `--fail-fast` or an interruption, each returns at once. */
  async run(): Promise<void> {
    const { budget, onPromisedDone } = this.#options;
    const calm = must(this.rows[0], 'the row without faults');
    await this.#runEach([calm]);
    if (this.cannotServe) return;

    const rows = sortByLikelyFailure(this.rows);
    await this.#retest(this.savedMixtures.filter(({ situation }) => situation.isPromised));
    await this.#testPromises(rows.filter((row) => this.#hasFailedBefore(row)));
    await this.#testPromises(rows);
    if (!budget.isStopped) onPromisedDone?.();

    await this.#playTwice(calm);
    await this.#testOtherRows(rows);
    await this.#searchMixtures([...rows, ...this.savedMixtures]);
    await this.#useSpareTime();
    this.#checkDisputes();
  }

  #hasFailedBefore({ situation }: Row): boolean {
    const failed = this.#options.earlier.flatMap(({ places }) => places.map(({ row }) => row.situation));
    return failed.some(({ name, after, isPromised }) => isPromised && [name, after].includes(situation.name));
  }

  /** Tests single faults, their combinations, and the timers, and then looks further for the earlier causes. */
  async #testPromises(rows: readonly Row[]): Promise<void> {
    const promised = rows.filter(({ situation }) => situation.isPromised);
    await this.#fill(promised.filter(({ situation }) => situation.after === undefined));
    // A row that combines two faults waits for the row of one of them, and runs only if the store has survived that.
    const ready = promised.filter(({ situation }) => this.#revise(situation) === situation);
    await this.#fill(ready);
    await this.#runner.findTimers(ready);
    // The row without faults gets another run if a server has ended while it idled.
    await this.#fill([...new Set([...this.rows.slice(0, 1), ...ready])]);
    await this.#search((cause) => (cause.isOnlyMixed ? undefined : cause.findFurtherRun(ready)));
  }

  async #testOtherRows(rows: readonly Row[]): Promise<void> {
    await this.#fill(rows.filter(({ situation }) => situation.after === undefined));
    for (const row of rows) row.situation = this.#revise(row.situation);
    await this.#fill(rows);
    await this.#finishSearch((cause) => (cause.isOnlyMixed ? undefined : cause.findFurtherRun(rows)));
  }

  /** A cause that only mixed or aimed faults have shown needs many runs, so all rows come before it. */
  async #searchMixtures(rows: readonly Row[]): Promise<void> {
    const { earlier, budget, onMixedSearch } = this.#options;
    await this.#retest(rows);
    const findRun = (cause: EarlierCause): DueRun | undefined =>
      cause.findFurtherRun(cause.isOnlyMixed ? rows : []);
    const causeCount = earlier.filter(findRun).length;
    if (causeCount > 0 && !budget.isStopped) onMixedSearch?.(causeCount);
    await this.#finishSearch(findRun);
  }

  /** With its old baseline, a saved run can fail after a right fix. Only its retest can tell, so it needs a verdict. */
  #checkDisputes(): void {
    const { earlier, accepted, budget } = this.#options;
    const isOpen = ({ key, releasedKeys }: RunFailure): boolean =>
      !accepted.acceptsFailure(key, [releasedKeys]);
    const { savedRun } =
      earlier.find((cause) => cause.isDisputed && cause.savedRun?.broken.some(isOpen)) ?? {};
    if (
      savedRun &&
      !budget.isStopped &&
      ![...this.rows, ...this.savedMixtures].some((row) => row.hasBrokenPromise)
    )
      this.obstacle ??= `${savedRun.earlier.file} breaks a promise with its saved baseline, and has not passed with today's; run it to see its failure, and delete it if that is no bug`;
  }

  /** `--seeds` rules out further seeds and aimed runs, and `--rows` rules out mixed and aimed runs. */
  async #useSpareTime(): Promise<void> {
    const { budget, seedCount, signal } = this.#options;
    if (seedCount === undefined)
      await this.#addSeeds(this.leftOut ? budget : new Budget(SEED_SHARE * budget.leftMs, signal));
    if (this.leftOut) return;
    await this.#mixSurvived();
    if (seedCount !== undefined) return;
    const { rows, scenario, remarks } = this;
    const addRow = (situation: Situation): Row => this.#addRow(situation);
    await aimFaults({ rows, scenario, remarks, addRow }, this.#runner, this.#options);
  }

  /** Plays the cut and whole runs of the earlier findings of these rows, however little time is left. */
  #retest(rows: readonly Row[]): Promise<void> {
    return this.#search((cause) => cause.findRetest(rows));
  }

  /** Gives the earlier causes the rest of their runs, in up to half of what is left of a stated time. */
  #finishSearch(findRun: (cause: EarlierCause) => DueRun | undefined): Promise<void> {
    const { budget, fillsTable } = this.#options;
    const share = new Budget(fillsTable ? Infinity : budget.leftMs / 2);
    return this.#search((cause) => (share.isSpent ? undefined : findRun(cause)));
  }

  /** Makes the runs that the earlier causes ask for, until each has shown again. A row gets one run in each pass. */
  async #search(findRun: (cause: EarlierCause) => DueRun | undefined): Promise<void> {
    const { earlier, budget } = this.#options;
    while (!budget.isStopped) {
      const due = earlier.flatMap((cause) => findRun(cause) ?? []);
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
      isPromised: true,
    };
    const result = await must(graders[0], 'a worker').runRow(task);
    if (result.failures.length > 0) this.#runner.addResult(row, { kind: 'second' }, result);
    if (result.grade.digest !== first.digest)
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

  /** Runs these rows until they have tested enough, beginning with the saved faults of earlier findings. */
  async #fill(rows: readonly Row[]): Promise<void> {
    const { budget, seedCount = 0, fillsTable } = this.#options;
    const hasTime = ({ situation: { isPromised, isExtra } }: Row): boolean =>
      !budget.isStopped && ((isPromised && !isExtra) || fillsTable || !budget.isSpent);
    const isDue = (row: Row): boolean =>
      !row.situation.obstacle &&
      hasTime(row) &&
      (row.attemptCount === 0 ||
        row.needsRun ||
        row.nextRun.kind === 'rare' ||
        (row.seedCount < seedCount && !this.rows[0]?.hasFailed));
    await this.#retest(rows);
    // The likeliest rows get a run before the long ones with crash points. So do plain restarts, if an action could be blamed for them.
    const hasAction = rows.some(({ situation }) => situation.hasQuickAction);
    const isRestart = (row: Row): boolean =>
      row.nextRun.kind === 'short' || CRASH_KINDS.some((kind) => kind === row.situation.name);
    const isFirst = (row: Row): boolean =>
      FIRST_ROWS.includes(row.situation.name) || (hasAction && isRestart(row));
    await this.#runEach(
      rows.filter((row) => isFirst(row) && isDue(row)),
      hasTime,
    );
    // Each action comes next. It then gets its kill too, unless a plain restart has just failed.
    for (const count of [0, 1])
      await this.#runEach(
        rows.filter((row) => row.situation.hasQuickAction && row.attemptCount === count && isDue(row)),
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
        () => seedCount !== undefined || (!row.hasFailed && (row.attemptCount < minRuns || !share.isSpent)),
      );
      await this.#fill([row]);
      if (row.isSurvived) this.mixture = row;
    }
  }

  #runEach(rows: readonly Row[], isWanted?: (row: Row) => boolean): Promise<void> {
    const runs = rows.map((row) => ({ row }));
    return this.#runner.run(runs, isWanted);
  }
}
