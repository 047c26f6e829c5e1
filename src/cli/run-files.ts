import { extname } from 'node:path';
import type { ExitStatus } from '../base/os/exit-status.ts';
import { findTestcases } from '../runner/open/find.ts';
import { CLASSIC_EXTENSIONS, FOLDER_SCAN_EXTENSIONS } from '../runner/open/parse/testcase.ts';
import { loadAll, loadClassicTestcase } from '../runner/open/testcase.ts';
import { isVaried } from '../runner/run/variation.ts';
import { openLoader, type Product } from './product.ts';
import type { TestcaseToRun } from './run/run-printer.ts';
import { type RunFlags, runTestcases } from './run/run-testcases.ts';

/** Implements the default command. */
export async function runFiles(flags: RunFlags, products: readonly Product[]): Promise<ExitStatus> {
  const testcases = await loadOnlyWhatIsNeeded(flags, products);
  const hasScenario = testcases.some(({ kind }) => kind === 'scenario');
  const run = products.find(({ runScenarios }) => hasScenario && runScenarios)?.runScenarios ?? runTestcases;
  return run(testcases, flags);
}

/** Loads the testcases. Importing what scenario files need takes as long as a whole classic run. */
async function loadOnlyWhatIsNeeded(
  flags: RunFlags,
  products: readonly Product[],
): Promise<readonly TestcaseToRun[]> {
  const files = findTestcases(
    flags.paths,
    flags.loss === undefined ? FOLDER_SCAN_EXTENSIONS : CLASSIC_EXTENSIONS,
  );
  if (!isVaried(flags) && files.every((file) => CLASSIC_EXTENSIONS.includes(extname(file))))
    return loadAll(files, loadClassicTestcase);
  const loader = await openLoader(products);
  const { formatSideEffects } = await import('./side-effects.ts');
  return loadAll(files, (file) => {
    const testcase = loader.loadTestcase(file, flags);
    const isBuiltIn = isVaried(flags) && flags.protocol === undefined;
    return isBuiltIn ? { ...testcase, sideEffects: formatSideEffects(testcase, loader) } : testcase;
  });
}
