/** Entry point of the CLI bundle: runs the command line, and turns its outcome into an exit status. */

import type { ExitStatus } from '../base/os/exit-status.ts';
import { exitWith } from './exit-with.ts';
import { DEFAULT_OUT } from './flags.ts';

const args = process.argv.slice(2);
exitWith(start(args), args);

/**
 * Runs a command line. Modules are imported dynamically so that load errors are reported: yargs reads the
 * working directory, which may be gone.
 */
async function start(args: readonly string[]): Promise<ExitStatus> {
  // Paths alone need no parser, and loading and setting up yargs is a noticeable part of a short run.
  if (args.length > 0 && args.every(isPlainPath)) {
    const { run } = await import('./run/run.ts');
    return run({ paths: args, seed: undefined, outFolder: DEFAULT_OUT, color: undefined });
  }
  const { runCommandLine } = await import('./command-line.ts');
  return runCommandLine(args);
}

/** Whether `arg` can be neither a flag nor a command, whose names have no dot and no slash. */
function isPlainPath(arg: string): boolean {
  return !arg.startsWith('-') && /[./]/.test(arg);
}
