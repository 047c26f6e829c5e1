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
  /** A testcase file, or a run's output folder. */
  readonly target: string;
  /** Maximum number of lost or delayed packets in one run. */
  readonly deviations: number;
  /** Maximum extra delay of a packet, in ticks. */
  readonly maxDelay: number;
  /** Packets sent before this tick are left alone. */
  readonly from: number;
  /** Maximum number of runs. */
  readonly runs: number;
  readonly seed: number | undefined;
  readonly out: string;
  readonly colour: boolean | undefined;
}

/**
 * Implements the `explore` command: tries every run in which at most `deviations` packets are lost or
 * delayed. The first failing run is saved as a testcase and then run normally, to show its failure.
 */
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
  const testcasePath = writeTestcase(opened, result.scenario, options.out);
  // Print the path first, because the run below throws if the failure is a protocol error.
  out.line(`  ${paint.faint('testcase')}  ${testcasePath}`);
  out.line();
  const { seed } = scenario;
  const outputOptions = { quiet: false, trace: false, report: false, colour: options.colour };
  return run({ paths: [testcasePath], seed, out: options.out, ...outputOptions });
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

/** Saves the failing scenario under `folder`, and returns the file's path. */
function writeTestcase({ name, file }: OpenedRun, failingScenario: Scenario, folder: string): string {
  const path = join(folder, 'explore', `${name}-${failingScenario.seed}.yaml`);
  explainFailedWrite(path, 'choose another folder with --out DIR', () => {
    makeFolder(dirname(path));
    writeFileSync(path, formatScenario(relocateProtocol(failingScenario, file, path)));
  });
  return path;
}
