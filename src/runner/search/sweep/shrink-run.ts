/** Shrinks the run of a testcase file to the text of a new testcase file. */

import { basename } from 'node:path';
import { must } from '../../../base/lib/assert.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Failure } from '../../explain/identity/failures.ts';
import { formatBriefScenario, formatScenario } from '../../open/parse/format-scenario.ts';
import { relocateScenarioPaths } from '../../open/relocate.ts';
import type { Testcase } from '../../open/testcase.ts';
import { describeRegression } from '../../shrink/regression.ts';
import { type ShrinkOptions, type ShrinkResult, shrink } from '../../shrink/shrink.ts';
import { formatKey, shortenKey } from '../accepted/failure-key.ts';
import { listPreviousKeys } from '../accepted/released-keys.ts';

/** A shrunk scenario, and the text of its testcase file. */
export interface ShrunkTestcase extends ShrinkResult {
  readonly text: string;
}

/**
 * Finds the smallest scenario that fails in the same way as the given run.
 * @param outputPath where the testcase will be saved, so that its relative paths resolve
 * @param onText gets the testcase as it becomes smaller
 */
export function shrinkFailure(
  { file, name, scenario }: Pick<Testcase, 'file' | 'name'> & { readonly scenario: Scenario },
  failure: Failure,
  outputPath: string,
  { onText, ...options }: ShrinkOptions & { readonly onText?: ((text: string) => void) | undefined },
): ShrunkTestcase {
  const key = shortenKey(formatKey(failure.identity));
  const earlier =
    scenario.finding ?? scenario.system?.code?.shrinking?.describeOrigin(scenario, basename(file), key);
  const isSame =
    earlier?.key === key ||
    listPreviousKeys(failure.identity).some((one) => shortenKey(one) === earlier?.key);
  // How often another failure of the same run has shown is not known.
  const finding = earlier && { ...earlier, key, ...(!isSame && { failed: undefined }) };
  const describe = (smaller: Scenario, itsFailure: Failure, isMinimal: boolean): Scenario =>
    describeRegression(
      {
        scenario: relocateScenarioPaths({ ...smaller, ...(finding && { finding }) }, file, outputPath),
        failure: maskSecrets(itsFailure),
        isMinimal,
      },
      { testcase: name, seed: scenario.seed },
    );
  const onKept: ShrinkOptions['onKept'] = (...kept) => onText?.(formatScenario(describe(...kept, false)));
  const shrunk = must(
    shrink(scenario, failure.fingerprint, { ...options, knownFailure: failure, ...(onText && { onKept }) }),
    'a result',
  );
  const text = formatBriefScenario(describe(shrunk.scenario, shrunk.failure, shrunk.isMinimal));
  onText?.(text);
  return { ...shrunk, text };
}
