import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Exploration } from '../../explore/schedules/explore-schedules.ts';
import { exploreSchedules } from '../../explore/schedules/explore-schedules.ts';
import { formatExploration } from '../../report/terminal/exploration.ts';
import { formatHeadline } from '../../report/terminal/run.ts';
import { formatScenario } from '../../scenario/format/format.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { runInMacrotask } from '../../sweep/run-in-macrotask.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { InternalError } from '../internal-error.ts';
import { makeFolder } from '../make-folder.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { ProgressLine } from '../progress-line.ts';
import { relocateProtocol } from '../protocol/relocate.ts';
import { run } from '../run/run.ts';
import { explainFailedWrite } from '../system-error.ts';
import type { OpenedRun } from '../testcase/open-run.ts';
import { formatRunCommand, openRun } from '../testcase/open-run.ts';
import { badInput } from '../user-error.ts';

export interface ExploreOptions {
  /** A testcase, or the folder of a run. */
  readonly target: string;
  /** Most packets in one run that are lost or late. */
  readonly deviations: number;
  /** Longest additional delay of a packet, in ticks. */
  readonly maxDelay: number;
  /** The first tick whose packets may be lost or late. */
  readonly from: number;
  readonly runs: number;
  readonly seed: number | undefined;
  readonly out: string;
  readonly colour: boolean | undefined;
}

/** Tries all runs in which few packets deviate. The first that fails becomes a testcase, and is run as such. */
export async function explore(options: ExploreOptions): Promise<ExitStatus> {
  const opened = openRun(options.target, options.seed);
  const { name, file, scenario } = opened;
  if (scenario.grading !== undefined)
    throw badInput(`${file}: is graded by points; allowed: a scenario with claims, in a .yaml file`);
  const paint = await choosePaint(options.colour);
  out.line(formatHeadline(name, scenario.title, scenario.seed, paint));
  const progress = new ProgressLine(options.runs);
  const command = formatRunCommand(file, scenario.seed, 'explore');
  const result = await runInMacrotask(() =>
    InternalError.guard(command, () =>
      exploreSchedules(scenario, {
        deviations: options.deviations,
        maxDelayTicks: options.maxDelay,
        firstTick: options.from,
        maxSchedules: options.runs,
        onRun: (estimatedRuns) => progress.step('schedules', estimatedRuns),
      }),
    ),
  );
  progress.clear();
  if (result.kind === 'too-many') throw badInput(explainTooManyRuns(result, options));
  for (const line of formatExploration(result, paint)) out.line(line);
  if (result.kind === 'explored') return result.met === 'undecided' ? EXIT.undecided : EXIT.holds;
  const testcase = writeTestcase(opened, result.scenario, options.out);
  // Printed first, since the run below may end with an error of a custom protocol.
  out.line(`  ${paint.faint('testcase')}  ${testcase}`);
  out.line();
  const { seed } = scenario;
  const outputOptions = { quiet: false, trace: false, report: false, colour: options.colour };
  return run({ paths: [testcase], seed, out: options.out, ...outputOptions });
}

function explainTooManyRuns(
  { about: estimatedRuns }: Extract<Exploration, { kind: 'too-many' }>,
  options: ExploreOptions,
): string {
  const fewerDeviations = options.deviations > 1 ? `--deviations ${options.deviations - 1}, ` : '';
  return (
    `${options.target}: has about ${estimatedRuns} schedules with up to ${options.deviations} deviations, and ${options.runs} runs are allowed; ` +
    `fewer: ${fewerDeviations}a shorter --late, a later --from, or an earlier end of the scenario; more: --runs`
  );
}

/** @returns the path of the file */
function writeTestcase({ name, file }: OpenedRun, failing: Scenario, folder: string): string {
  const path = join(folder, 'explore', `${name}-${failing.seed}.yaml`);
  explainFailedWrite(path, '--out DIR names another folder', () => {
    makeFolder(dirname(path));
    writeFileSync(path, formatScenario(relocateProtocol(failing, file, path)));
  });
  return path;
}
