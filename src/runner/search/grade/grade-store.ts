/** The search of `orrery grade` for one store: which row gets the next run. README.md describes the order. */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { MAX_SEED } from '../../../base/lib/random.ts';
import { Budget } from '../../../base/os/budget.ts';
import { runInOrder } from '../../../base/os/run-in-order.ts';
import type { RoundChoice } from '../../../sim/nemesis/plan/expand.ts';
import type { Expectation } from '../../../sim/scenario/expectation.ts';
import { NO_FAILOVER } from '../../../sim/scenario/rounds/failover.ts';
import type { RoundLimits } from '../../../sim/scenario/rounds/limits.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { adviseDeletes, omitsDeletes } from '../../../sim/scenario/scenario.ts';
import type { AcceptedKeys } from '../accepted/accepted-keys.ts';
import { exploreRounds, NO_MOMENT } from '../explore/rounds/explore-rounds.ts';
import type { Trial, TrialResult } from '../explore/trial.ts';
import { chooseSituations, sortByLikelyFailure } from './choose-rows.ts';
import type { DiagnosisOptions } from './diagnose.ts';
import type { AimedResult, RunGrade } from './graded-run.ts';
import type { FailureMark, SavedFailure } from './row.ts';
import { Row } from './row.ts';
import { withoutSecondPoint } from './run-failure.ts';
import type { Situation } from './situations.ts';
import { listSituations, planRun } from './situations.ts';
import { Standbys } from './standbys.ts';
import { chooseExpectations, chooseSurvived, listMixtures, listRowsWithin } from './survived.ts';

/** A run of a row. `trial` takes the place of its rounds. */
export interface RowTask extends DiagnosisOptions {
  readonly name: string;
  readonly seed: number;
  readonly choice: RoundChoice | undefined;
  readonly trial?: Trial | undefined;
  /** Such a run must not overwrite a finding of the table. */
  readonly isRetry?: boolean;
  /** These need not be saved again. */
  readonly known: readonly FailureMark[];
}

export interface RowResult {
  readonly grade: RunGrade;
  readonly failures: readonly SavedFailure[];
}

/** Does one task at a time. */
export interface Grader {
  runRow(task: RowTask): Promise<RowResult>;
  runTrial(trial: Trial, choice: RoundChoice, expectations: readonly Expectation[]): Promise<AimedResult>;
}

export interface GradingOptions {
  readonly graders: readonly Grader[];
  readonly firstSeed: number;
  /** How many runs each row gets at least. By default, the budget decides. */
  readonly seedCount: number | undefined;
  /** The words of `--rows`. By default, all rows run, and then mixed and aimed faults. */
  readonly rowNames?: readonly string[] | undefined;
  readonly budget: Budget;
  /** Whether even the rows that nobody has promised get their first run when the time is over. */
  readonly fillsTable: boolean;
  readonly signal: AbortSignal | undefined;
  readonly accepted: AcceptedKeys;
  readonly onRun: (row: Row) => void;
  readonly onPromisedDone?: (() => void) | undefined;
}

export const AIMED = 'aimed';
/** Without a limit, these runs are made however slow the machine is. Three seeds begin with each of the likeliest faults. */
const [MIN_MIXED_RUNS, MIN_AIMED_RUNS] = [3, 5];
/** So many seeds make a short sweep, which confirms the lines for CI. */
export const CONFIRMING_RUNS = 8;
/** The share of the remaining time that goes to more seeds. The rest goes to aimed runs. */
const SEED_SHARE = 1 / 4;
const NO_TIME = 'no time was left for aimed runs; raise --time';

export class StoreGrading {
  readonly scenario: Scenario;
  readonly rows: Row[] = [];
  readonly remarks: string[] = [];
  /** The rows that apply, but were not chosen. Undefined unless rows were chosen. */
  readonly leftOut: readonly Situation[] | undefined;
  /** The row of mixed faults that the store has survived. */
  mixture: Row | undefined;
  readonly #options: GradingOptions;
  readonly #limits: RoundLimits;
  readonly #standbys = new Standbys();

  constructor(scenario: Scenario, options: GradingOptions) {
    this.scenario = scenario;
    this.#options = options;
    this.#limits = must(scenario.roundLimits, 'rounds');
    if (scenario.baseline?.failover === 'none')
      this.remarks.push(`the store has no failover: ${NO_FAILOVER}`);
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
  }

  /** The `sometimes` assertions that no run has reached. */
  get unreachedGoals(): readonly string[] {
    const lists = this.rows.flatMap(({ runs }) =>
      runs.flatMap(({ unreached }) => (unreached ? [unreached] : [])),
    );
    return (lists[0] ?? []).filter((goal) => lists.every((list) => list.includes(goal)));
  }

  /** How many runs have been made or are known to be due. Spare time adds more. */
  get plannedRuns(): number {
    const { seedCount, fillsTable } = this.#options;
    const sum = (isExtra: true | undefined): number =>
      this.rows
        .filter(({ situation }) => situation.obstacle === undefined && situation.isExtra === isExtra)
        .reduce(
          (count, row) =>
            count + Math.max(row.begunCount, row.runs.length, seedCount ?? 1, row.situation.minRuns ?? 1),
          0,
        );
    if (this.leftOut) return sum(undefined);
    return (
      sum(undefined) + Math.max(sum(true), seedCount ?? (fillsTable ? MIN_MIXED_RUNS + MIN_AIMED_RUNS : 0))
    );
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
    const { budget, seedCount, signal } = this.#options;
    const calm = must(this.rows[0], 'the row without faults');
    await this.#runEach([calm]);
    if (this.cannotServe) return;
    const rows = sortByLikelyFailure(this.rows);
    const fill = (isWanted: (situation: Situation) => boolean): Promise<void> =>
      this.#fill(rows.filter(({ situation }) => isWanted(situation)));
    await fill(({ isPromised, after }) => isPromised && after === undefined);
    await fill((situation) => situation.isPromised && this.#revise(situation) === situation);
    if (!budget.isStopped) this.#options.onPromisedDone?.();
    await this.#playTwice(calm);
    await fill(({ after }) => after === undefined);
    for (const row of rows) row.situation = this.#revise(row.situation);
    await this.#fill(rows);
    if (this.leftOut) return seedCount === undefined ? this.#addSeeds(budget) : undefined;
    if (seedCount === undefined) await this.#addSeeds(new Budget(SEED_SHARE * budget.leftMs, signal));
    await this.#mixSurvived();
    if (seedCount === undefined) await this.#aimFaults();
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
      known: listMarks(row),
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
      (row.needsRun || (row.begunCount < seedCount && !this.rows[0]?.hasFailed));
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
        known: listMarks(row),
      };
      const { failures = [], grade = result.tally } = isNew ? await grader.runRow(task) : {};
      row ??= this.#addRow(situation);
      const isRepeated = result.failures.every(({ checker }) => grade.failed.includes(checker));
      this.#addResult(row, {
        failures,
        grade: isRepeated ? grade : { ...grade, reasons: { tracer: `a failure did not repeat: ${keys}` } },
      });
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
    );
    if (row === undefined && !fillsTable && budget.isSpent) this.remarks.push(NO_TIME);
    if (rounds?.aimedRuns && points.planned === 0) this.remarks.push(NO_MOMENT);
  }

  /** Gives each of these rows one more run, if it is still wanted when its turn comes. */
  async #runEach(rows: readonly Row[], isWanted: (row: Row) => boolean = () => true): Promise<void> {
    const { graders, firstSeed, signal } = this.#options;
    const runRow = async (grader: Grader, row: Row): Promise<RowResult | undefined> => {
      if (!isWanted(row)) return undefined;
      const attempt = row.begunCount++;
      return grader.runRow({
        name: row.situation.name,
        seed: (firstSeed + attempt) % (MAX_SEED + 1),
        choice: planRun(row.situation, attempt, row.continuedPoints),
        isBrief: !row.situation.isPromised,
        knownCauses: this.#listKnownCauses(),
        known: listMarks(row),
      });
    };
    await runInOrder(rows, {
      workers: graders.map((grader) => (row: Row) => runRow(grader, row)),
      shouldStop: () => false,
      signal,
      onResult: (row, result) => result && this.#addResult(row, result),
    });
  }

  #addResult(row: Row, { grade, failures }: RowResult): void {
    row.addRun(grade);
    this.#standbys.excuse(this.rows);
    const knownCauses = this.#listKnownCauses();
    for (const failure of failures)
      row.addFailure(withoutSecondPoint(failure, knownCauses), this.#options.accepted);
    this.#options.onRun(row);
  }

  #listKnownCauses(): readonly string[] {
    return this.rows
      .flatMap(({ failures }) => failures)
      .flatMap(({ diagnosis, isAccepted }) => (diagnosis && !isAccepted ? diagnosis.id : []));
  }
}

function listMarks(row: Row | undefined): readonly FailureMark[] {
  return (row?.listKnown() ?? []).map(({ checker, key, breaksPromise, isAccepted }) => ({
    checker,
    key,
    breaksPromise,
    isAccepted,
  }));
}
