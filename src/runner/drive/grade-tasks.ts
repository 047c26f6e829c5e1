/** What a worker of `grade` does: it runs the rows of a table and aimed trials, and describes what fails. It writes no file, since it may be on another machine. */

import { basename, join, resolve } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { applicationCommand } from '../../base/os/home.ts';
import { writeFile } from '../../base/os/make-folder.ts';
import { quotePath } from '../../base/os/quote.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import { maskSecrets } from '../../base/os/secrets.ts';
import { groupBy } from '../../check/collections.ts';
import { NO_FAULT } from '../../sim/nemesis/catalogue.ts';
import type { RoundChoice } from '../../sim/nemesis/plan/expand.ts';
import { type Expectation, RECOVERY_CHECKERS } from '../../sim/scenario/expectation.ts';
import type { FindingRecord } from '../../sim/scenario/finding.ts';
import { listPermissions } from '../../sim/scenario/rounds/limits.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { TracerError } from '../../systems/sandbox/tracer-error.ts';
import { formatMovedScenario } from '../open/moved-scenario.ts';
import type { Testcase } from '../open/testcase.ts';
import { describeServicesRun, toShownRun } from '../report/pages/describe-services-run.ts';
import { formatHash } from '../run/failure-identity.ts';
import { playRun, type RunRecord } from '../run/judge-run.ts';
import { isChecked } from '../run/recovery/judge-recovery.ts';
import { dropSnapshots } from '../run/snapshots.ts';
import { shortenKey } from '../search/accepted/failure-key.ts';
import type { Trial } from '../search/explore/trial.ts';
import { withTrial } from '../search/explore/trial.ts';
import { listSavedChecks } from '../search/grade/checks.ts';
import { diagnose } from '../search/grade/diagnose.ts';
import { type AimedResult, runAimed, runGraded } from '../search/grade/graded-run.ts';
import type { Grader, RowResult, RowTask } from '../search/grade/grader.ts';
import type { SavedFailure } from '../search/grade/row.ts';
import { isSameFailure } from '../search/grade/row.ts';
import type { RecordedFailure } from '../search/grade/run-failure.ts';
import type { Executor } from '../search/pool/serve-tasks.ts';
import { OUT_ADVICE } from './result-files.ts';

/** The paths of the store's scenario and of a run's finding, and the command that starts Orrery, on the machine of `grade`. */
type Destination = Readonly<Record<'cwd' | 'scenario' | 'file' | 'command', string>>;
type RowReply = RowResult & { readonly findings?: readonly (readonly [file: string, text: string])[] };

type GradeTask =
  | { readonly row: RowTask; readonly destination: Destination }
  | { readonly trial: Trial; readonly choice: RoundChoice; readonly expectations: readonly Expectation[] };

type GradeExecutor = Executor<GradeTask, RowReply | AimedResult>;

export function createGradeExecutor(testcase: Testcase, seed: number): GradeExecutor {
  return {
    run: (task) =>
      runInMacrotask(() => {
        if ('row' in task) return runRow(testcase, task.row, task.destination);
        const { trial, choice, expectations } = task;
        return runAimed({ ...build(testcase, trial.seed, choice), expectations }, trial);
      }),
    close: () => dropSnapshots(testcase.build(seed)),
  };
}

/** @param folder gets the scenarios of failures */
export function toGrader(executor: GradeExecutor, scenario: string, folder: string): Grader {
  return {
    runRow: async (row) => {
      const retry = row.isRetry ? `-retry-${formatHash(JSON.stringify(row))}` : '';
      const file = join(
        folder,
        `${row.name}-${row.seed}${row.trial?.rounds?.kind === 'plain' ? '-plain' : ''}${retry}.yaml`,
      );
      const destination = { cwd: resolve(), scenario, file, command: applicationCommand() };
      const { findings = [], ...result } = (await executor.run({ row, destination })) as RowReply;
      for (const [path, text] of findings) writeFile(path, text, OUT_ADVICE);
      return result;
    },
    runTrial: (trial, choice, expectations) =>
      executor.run({ trial, choice, expectations }) as Promise<AimedResult>,
  };
}

function build(testcase: Testcase, seed: number, choice: RoundChoice | undefined): Scenario {
  return choice ? must(testcase.buildWith, 'a testcase of services')(seed, choice) : testcase.build(seed);
}

function runRow(
  testcase: Testcase,
  { name, seed, choice, trial, known, isPromised }: RowTask,
  destination: Destination,
): RowReply {
  const scenario = build(testcase, seed, choice);
  const result = catchError(TracerError, () => runGraded(trial ? withTrial(scenario, trial) : scenario));
  if (result instanceof Error)
    return {
      grade: { passed: [], failed: [], idle: [], reasons: { tracer: result.message }, models: [] },
      failures: [],
    };
  const failures = result.failures.filter((failure) => !known.some((mark) => isSameFailure(mark, failure)));
  const origin = {
    row: name,
    allowed: listPermissions(must(testcase.build(seed).roundLimits, 'rounds')).join(' '),
    tactics:
      trial?.rounds && 'tactics' in trial.rounds
        ? JSON.stringify(maskSecrets(trial.rounds.tactics))
        : undefined,
  };
  const hasPromised = failures.some(({ breaksPromise }) => breaksPromise);
  const shared = failures.filter((failure, index) => (hasPromised ? failure.breaksPromise : index === 0));
  // The finding of a broken promise must pass after its fix, so each other failure gets a file of its own.
  const getFile = (failure: RecordedFailure): string =>
    shared.includes(failure)
      ? destination.file
      : destination.file.replace(/\.yaml$/, `.${failure.checker}.yaml`);
  return {
    grade: result.grade,
    failures: failures.map((failure) => ({
      ...describeForPage(failure, { ...destination, file: getFile(failure) }),
      diagnosis: diagnose(failure, isPromised && failure.breaksPromise),
    })),
    findings: [...groupBy(failures, getFile)].map(([file, [first]]) => [
      file,
      formatFinding(scenario, must(first, 'a failure'), origin, { ...destination, file }),
    ]),
  };
}

function formatFinding(
  stated: Scenario,
  { run: { scenario, outcome }, key, checker }: RecordedFailure,
  origin: Partial<FindingRecord>,
  { cwd, scenario: source, file }: Destination,
): string {
  const saved = { ...scenario, expectations: listSavedChecks(stated, scenario, checker) };
  const format = (run: Scenario, result: RunRecord['outcome']): string => {
    const digest = result instanceof Error ? undefined : result.digest;
    const finding = { search: basename(source), ...origin, key: shortenKey(key), digest };
    return formatMovedScenario({ ...run, finding }, resolve(cwd, source), resolve(cwd, file));
  };
  if (RECOVERY_CHECKERS.every((one) => isChecked(saved, one) === isChecked(scenario, one)))
    return format(saved, outcome);
  // With fewer of these checks, a run makes fewer final reads, which may have shown the failure.
  const rerun = catchError(TracerError, () => playRun(saved).outcome);
  const stillFails =
    !(rerun instanceof Error) && rerun.judged.rows.some((row) => row.checker === checker && row.witness);
  return stillFails ? format(saved, rerun) : format(scenario, outcome);
}

function describeForPage(
  { run, choice, ...failure }: RecordedFailure,
  { scenario, file, command }: Destination,
): SavedFailure {
  const { checker } = failure;
  const { recording, traffic } = toShownRun(run);
  const shown = describeServicesRun(recording, scenario, { checker, traffic });
  const isAlone = recording.judged.rows.every((row) => row.checker === checker || row.witness === undefined);
  // A finding has the timing that the baseline has led to, so its own baseline may pass. The scenario's
  // rounds may fail the same checker for another reason.
  const isOfBaseline = recording.judged.rows.find((row) => row.checker === checker)?.witness?.isOfBaseline;
  return {
    ...failure,
    file,
    command: isOfBaseline
      ? `${command} grade ${quotePath(scenario)} --rows ${NO_FAULT} --seeds 1`
      : `${command} explain ${quotePath(file)}${isAlone && !choice ? '' : ` --checker ${choice ?? checker}`}`,
    steps: shown.evidence,
    timeline: deflateRawSync(JSON.stringify(shown)).toString('base64'),
  };
}
