import { basename, dirname, join, relative, resolve } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { assert, must } from '../../base/lib/assert.ts';
import { catchError } from '../../base/lib/attempt.ts';
import { quotePath } from '../../base/os/quote.ts';
import { maskSecrets } from '../../base/os/secrets.ts';
import { formatMovedScenario } from '../../runner/open/moved-scenario.ts';
import { formatScenarioAsJson } from '../../runner/open/parse/format-scenario.ts';
import { relocateScenarioPaths } from '../../runner/open/relocate.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { formatHash } from '../../runner/run/failure-identity.ts';
import { playRun, type RunRecord } from '../../runner/run/judge-run.ts';
import { shortenKey } from '../../runner/search/accepted/failure-key.ts';
import { RECOVERY_CHECKERS } from '../../scenario/expectation.ts';
import { isChecked } from '../../scenario/promises.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { TracerError } from '../../systems/sandbox/tracer-error.ts';
import { NO_FAULT } from '../nemesis/catalogue.ts';
import { listPermissions } from '../plan/rounds/limits.ts';
import { findScripts } from '../plan/scenario.ts';
import { describeServicesRun, toShownRun } from '../services/report/describe-services-run.ts';
import { listSavedChecks } from './search/checks.ts';
import type { RowTask } from './search/grader.ts';
import type { RecordedFailure, SavedFailure } from './search/run-failure.ts';

/** The paths of the store's scenario and of a run's finding, and the command that starts Orrery, on the machine of `grade`. */
export type Destination = Readonly<Record<'cwd' | 'scenario' | 'file' | 'command', string>>;

export function formatFinding(
  testcase: Testcase,
  { name, seed, trial, wholeFile }: RowTask,
  { run: { scenario, outcome }, key, checker }: RecordedFailure,
  { cwd, scenario: source, file }: Destination,
): string {
  const stated = testcase.build(seed);
  const tactics = trial?.rounds?.tactics;
  const origin = {
    row: name,
    allowed: listPermissions(must(stated.roundLimits, 'rounds')).join(' '),
    tactics: tactics && JSON.stringify(maskSecrets(tactics)),
    unshrunk: wholeFile && relative(dirname(resolve(cwd, source)), resolve(cwd, wholeFile)),
  };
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

/** The subfolder of a store's results that has a scenario for each run. */
export const RUNS_FOLDER = 'runs';

/** Returns the scenario of a run with its file, and the command that replays it. Runs of one row may share a seed. */
export function describeReplay(
  row: string,
  played: Scenario,
  { cwd, scenario: source, file: finding, command }: Destination,
): { readonly command: string; readonly saved: readonly [file: string, text: string] } {
  const name = `${row}-${played.seed}-${formatHash(JSON.stringify(played.acts))}.json`;
  const file = join(dirname(finding), RUNS_FOLDER, name);
  assert(findScripts(played) === undefined, 'a scenario with scripts is saved only as it was played');
  const moved = relocateScenarioPaths(played, resolve(cwd, source), resolve(cwd, file));
  return { command: `${command} run ${quotePath(file)}`, saved: [file, formatScenarioAsJson(moved)] };
}

export function describeForPage(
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
