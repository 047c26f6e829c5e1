/** Entry point of the bundle for a command line of `.conf` files alone. It is a third of the main bundle's size. */
import type { ExitStatus } from '../base/os/exit-status.ts';
import { findTestcases } from '../runner/open/find.ts';
import { CLASSIC_EXTENSIONS } from '../runner/open/parse/testcase.ts';
import { loadAll, loadClassicTestcase } from '../runner/open/testcase.ts';
import { exitWith } from './exit-with.ts';
import { DEFAULT_OUT } from './flags.ts';
import { runTestcases } from './run/run-testcases.ts';

const args = process.argv.slice(2);
exitWith(runClassic(args), args);

async function runClassic(files: readonly string[]): Promise<ExitStatus> {
  const testcases = loadAll(findTestcases(files, CLASSIC_EXTENSIONS), loadClassicTestcase);
  return runTestcases(testcases, { seed: undefined, outFolder: DEFAULT_OUT, color: undefined });
}
