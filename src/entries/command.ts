/**
 * The entry of the main bundle, for commands and workers. Modules are imported dynamically so that load errors are
 * reported: yargs reads the working directory, which may be gone.
 */
import { exitWith } from '../cli/exit-with.ts';
import { DEFAULT_OUT } from '../cli/flags.ts';
import type { PlainRun } from '../cli/plain-run.ts';
import type { Product } from '../cli/product.ts';
import { CLUSTER } from '../cluster/product.ts';
import { COURSE } from '../course/product.ts';
import { TESTER } from '../tester/product.ts';

export const PRODUCTS: readonly Product[] = Object.values<Product>({
  CLUSTER,
  COURSE,
  TESTER,
});

/** Parses any command line with yargs, and runs its command. */
export function startCommand(args: readonly string[]): void {
  const status = import('../cli/command-line.ts').then(({ runCommandLine }) =>
    runCommandLine(args, PRODUCTS),
  );
  exitWith(status, args);
}

/** Runs a worker process. Its command line needs no parser, and a search may start many workers. */
export function startWorker(args: readonly string[]): void {
  const status = import('../cli/worker.ts').then(({ runSweepWorker }) => runSweepWorker(PRODUCTS));
  exitWith(status, args);
}

/** Runs testcases of any kind with the default flags. */
export function startRun(plainRun: PlainRun, args: readonly string[]): void {
  const flags = { ...plainRun, outFolder: DEFAULT_OUT, color: undefined };
  const status = import('../cli/run-files.ts').then(({ runFiles }) => runFiles(flags, PRODUCTS));
  exitWith(status, args);
}
