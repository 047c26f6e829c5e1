/** The last stage of a grading: the faults that the store has survived, at rare moments. */

import { must } from '../../../base/lib/assert.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { exploreRounds, NO_MOMENT } from '../../explore/search/rounds/explore-rounds.ts';
import type { Trial, TrialResult } from '../../explore/search/trial.ts';
import type { Grader, GradingOptions } from './grader.ts';
import type { Row } from './row.ts';
import type { RowRunner } from './row-runner.ts';
import type { Situation } from './situations.ts';
import { chooseExpectations, chooseSurvived, listRowsWithin } from './survived.ts';

export const AIMED = 'aimed';
/** Without a limit, these runs are made however slow the machine is. */
const MIN_AIMED_RUNS = 5;
const NO_TIME = 'no time was left for aimed runs; raise --time';

interface Table {
  readonly rows: readonly Row[];
  readonly scenario: Scenario;
  readonly remarks: string[];
  readonly addRow: (situation: Situation) => Row;
}

export async function aimFaults(
  { rows, scenario, remarks, addRow }: Table,
  runner: RowRunner,
  options: GradingOptions,
): Promise<void> {
  const limits = must(scenario.roundLimits, 'rounds');
  const { budget, firstSeed, graders, signal, fillsTable } = options;
  const promised = chooseSurvived(rows, limits, 'promised');
  const choice = promised ?? chooseSurvived(rows, limits, 'all');
  if (choice === undefined || budget.isStopped) return;
  // The search begins with a run without faults, which the row does not count.
  let dueCount = fillsTable ? 1 + MIN_AIMED_RUNS : 0;
  const expectations = chooseExpectations(listRowsWithin(rows, choice, limits), scenario, 'all');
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
    row ??= addRow(situation);
    const isRepeated = result.failures.every(({ checker }) => grade.failed.includes(checker));
    runner.addResult(
      row,
      { kind: 'aimed' },
      {
        failures,
        cutTask,
        grade: isRepeated ? grade : { ...grade, reasons: { tracer: `a failure did not repeat: ${keys}` } },
      },
    );
    return result;
  };
  if (budget.isSpent && !fillsTable) return void remarks.push(NO_TIME);
  const { rounds, points } = await exploreRounds(
    {
      seed: firstSeed,
      runners: graders.map((grader) => (trial) => runTrial(grader, trial)),
      isOutOfBudget: () => budget.isStopped || (budget.isSpent && dueCount <= 0),
      patience: Infinity,
      signal,
    },
    { ...limits, kinds: choice.kinds },
  ).finally(() => runner.cutFindings());
  if (row === undefined && !fillsTable && budget.isSpent) remarks.push(NO_TIME);
  if (rounds?.aimedRuns && points.planned === 0) remarks.push(NO_MOMENT);
}
