/** What a worker of `grade` does: it runs the rows of a table and aimed trials, and saves what fails. */

import { basename, join } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { quotePath } from '../../base/os/quote.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { Expectation } from '../../sim/scenario/expectation.ts';
import type { RoundChoice } from '../../sim/scenario/rounds/choice.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { TracerError } from '../../systems/sandbox/tracer-error.ts';
import { chooseRowToExplain } from '../explain/recording.ts';
import { formatMovedScenario } from '../open/moved-scenario.ts';
import type { Testcase } from '../open/testcase.ts';
import { describeServicesRun, toShownRun } from '../report/pages/describe-services-run.ts';
import { dropSnapshots } from '../run/snapshots.ts';
import { shortenKey } from '../search/accepted/failure-key.ts';
import { runRounds } from '../search/explore/rounds/run-rounds.ts';
import type { Trial, TrialResult } from '../search/explore/trial.ts';
import { withTrial } from '../search/explore/trial.ts';
import type { Grader, RowResult, RowTask } from '../search/grade/grade-store.ts';
import { runGraded } from '../search/grade/graded-run.ts';
import type { SavedFailure } from '../search/grade/row.ts';
import { isSameFailure } from '../search/grade/row.ts';
import type { RecordedFailure } from '../search/grade/run-failure.ts';
import { NO_FAULT } from '../search/grade/situations.ts';
import type { Executor } from '../search/pool/serve-tasks.ts';
import { OUT_ADVICE } from './result-files.ts';

type GradeTask =
  | { readonly row: RowTask; readonly folder: string }
  | { readonly trial: Trial; readonly choice: RoundChoice; readonly expectations: readonly Expectation[] };

type GradeExecutor = Executor<GradeTask, RowResult | TrialResult>;

export function createGradeExecutor(testcase: Testcase, seed: number): GradeExecutor {
  return {
    run: (task) =>
      runInMacrotask(() => {
        if ('row' in task) return runRow(testcase, task.row, task.folder);
        const { trial, choice, expectations } = task;
        return runRounds({ ...build(testcase, trial.seed, choice), expectations }, trial);
      }),
    close: () => dropSnapshots(testcase.build(seed)),
  };
}

/** @param folder gets the scenarios of failures */
export function toGrader(executor: GradeExecutor, folder: string): Grader {
  return {
    runRow: (row) => executor.run({ row, folder }) as Promise<RowResult>,
    runTrial: (trial, choice, expectations) =>
      executor.run({ trial, choice, expectations }) as Promise<TrialResult>,
  };
}

function build(testcase: Testcase, seed: number, choice: RoundChoice | undefined): Scenario {
  return choice ? must(testcase.buildWith, 'a testcase of services')(seed, choice) : testcase.build(seed);
}

function runRow(
  testcase: Testcase,
  { name, seed, choice, trial, known }: RowTask,
  folder: string,
): RowResult {
  const scenario = build(testcase, seed, choice);
  const options = {
    isSharp: choice?.plan?.every(({ bursts }) => !bursts) === true,
    isCalm: name === NO_FAULT,
  };
  const result = catchError(TracerError, () =>
    runGraded(trial ? withTrial(scenario, trial) : scenario, options),
  );
  if (result instanceof Error)
    return {
      grade: { passed: [], idle: [], reasons: { tracer: result.message }, models: [], tested: undefined },
      failures: [],
    };
  const failures = result.failures.filter((failure) => !known.some((mark) => isSameFailure(mark, failure)));
  const file = join(folder, `${name}-${seed}${trial?.rounds?.kind === 'plain' ? '-plain' : ''}.yaml`);
  if (failures[0] !== undefined) saveFinding(failures[0], name, testcase, file);
  return {
    grade: result.grade,
    failures: failures.map((failure) => describeForPage(failure, testcase, file)),
  };
}

function saveFinding(
  { run: { scenario, outcome }, key }: RecordedFailure,
  row: string,
  testcase: Testcase,
  file: string,
): void {
  const digest = outcome instanceof Error ? undefined : outcome.digest;
  const finding = { search: basename(testcase.file), row, key: shortenKey(key), digest };
  writeFile(file, formatMovedScenario({ ...scenario, finding }, testcase.file, file), OUT_ADVICE);
}

function describeForPage(
  { run, ...failure }: RecordedFailure,
  testcase: Testcase,
  file: string,
): SavedFailure {
  const { checker } = failure;
  const { recording, traffic } = toShownRun(run);
  const shown = describeServicesRun(recording, testcase.file, { checker, traffic });
  const isFirst = (chooseRowToExplain(recording.judged)?.checker ?? checker) === checker;
  return {
    ...failure,
    file,
    command: `${applicationCommand()} explain ${quotePath(file)}${isFirst ? '' : ` --checker ${checker}`}`,
    steps: shown.evidence,
    timeline: deflateRawSync(JSON.stringify(shown)).toString('base64'),
  };
}
