/**
 * The entries of the main bundle. Modules are imported dynamically so that load errors are reported: yargs reads the
 * working directory, which may be gone.
 */

import { exitWith } from '../cli/exit-with.ts';
import { DEFAULT_OUT } from '../cli/flags.ts';
import type { PlainRun } from '../cli/plain-run.ts';
import type { SolutionWorker } from '../course/grade/solution-tasks.ts';

/** Parses any command line with yargs, and runs its command. */
export function startCommand(args: readonly string[]): void {
  const status = import('../cli/command-line.ts').then(({ runCommandLine }) => runCommandLine(args));
  exitWith(status, args);
}

/** Runs a worker process. Its command line needs no parser, and a search may start many workers. */
export function startWorker(args: readonly string[]): void {
  const solutionTasks: Pick<SolutionWorker, 'run'> = {
    run: async (task, onRun) =>
      (await import('../course/grade/solution-tasks.ts')).runSolutionTask(task, onRun),
  };
  const status = import('../cli/worker.ts').then(({ runSweepWorker }) => runSweepWorker(solutionTasks));
  exitWith(status, args);
}

/** Runs testcases of any kind with the default flags. */
export function startRun(plainRun: PlainRun, args: readonly string[]): void {
  const flags = { ...plainRun, outFolder: DEFAULT_OUT, color: undefined };
  const status = import('../cli/run/run.ts').then(({ run }) => run(flags));
  exitWith(status, args);
}
