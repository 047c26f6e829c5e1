/** Shrinks the run of a testcase file to the text of a new testcase file. */

import { must } from '../../base/lib/assert.ts';
import { maskSecrets } from '../../base/os/secrets.ts';
import { relocateScenarioPaths } from '../../systems/protocol/load/relocate.ts';
import type { OpenedRun } from '../open/open-run.ts';
import type { Failure } from '../run/failures.ts';
import { formatRegression } from '../shrink/regression.ts';
import { type ShrinkOptions, type ShrinkResult, shrink } from '../shrink/shrink.ts';

/** A shrunk scenario, and the text of its testcase file. */
export interface ShrunkTestcase extends ShrinkResult {
  readonly text: string;
}

/**
 * Finds the smallest scenario that fails in the same way as the given run.
 * @param outputPath where the testcase will be saved, so that its relative paths resolve
 */
export function shrinkFailure(
  { file, name, scenario }: Pick<OpenedRun, 'file' | 'name' | 'scenario'>,
  { fingerprint }: Failure,
  outputPath: string,
  options: ShrinkOptions,
): ShrunkTestcase {
  const shrunk = must(shrink(scenario, fingerprint, options), 'the same failure when the run is repeated');
  const relocated = {
    ...shrunk,
    failure: maskSecrets(shrunk.failure),
    scenario: relocateScenarioPaths(shrunk.scenario, file, outputPath),
  };
  return { ...shrunk, text: formatRegression(relocated, { testcase: name, seed: scenario.seed }) };
}
