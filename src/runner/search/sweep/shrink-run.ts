/** Shrinks the run of a testcase file to the text of a new testcase file. */

import { must } from '../../../base/lib/assert.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { relocateScenarioPaths } from '../../../systems/protocol/load/relocate.ts';
import type { Failure } from '../../explain/identity/failures.ts';
import type { OpenedRun } from '../../open/open-run.ts';
import { formatRegression } from '../../shrink/regression.ts';
import { type ShrinkOptions, type ShrinkResult, shrink } from '../../shrink/shrink.ts';

/** A shrunk scenario, and the text of its testcase file. */
export interface ShrunkTestcase extends ShrinkResult {
  readonly text: string;
}

/**
 * Finds the smallest scenario that fails in the same way as the given run.
 * @param outputPath where the testcase will be saved, so that its relative paths resolve
 * @param onText gets the testcase after each improvement
 */
export function shrinkFailure(
  { file, name, scenario }: Pick<OpenedRun, 'file' | 'name' | 'scenario'>,
  failure: Failure,
  outputPath: string,
  { onText, ...options }: ShrinkOptions & { readonly onText?: ((text: string) => void) | undefined },
): ShrunkTestcase {
  const format = (smaller: Scenario, itsFailure: Failure): string =>
    formatRegression(
      { scenario: relocateScenarioPaths(smaller, file, outputPath), failure: maskSecrets(itsFailure) },
      { testcase: name, seed: scenario.seed },
    );
  const onKept: ShrinkOptions['onKept'] = (...kept) => onText?.(format(...kept));
  const shrunk = must(
    shrink(scenario, failure.fingerprint, { ...options, knownFailure: failure, onKept }),
    'a result',
  );
  return { ...shrunk, text: format(shrunk.scenario, shrunk.failure) };
}
