/**
 * Turns a shrunk scenario (a failing one, reduced to what the failure needs) into the text and file name of a
 * regression testcase. The caller writes the file.
 */

import type { Failure } from '../explain/identity/failures.ts';
import { formatFingerprint } from '../explain/identity/identity.ts';
import { formatScenario } from '../open/parse/format-scenario.ts';
import type { ShrinkResult } from './shrink.ts';

/** The testcase and seed that a scenario was shrunk from. */
export interface Origin {
  readonly testcase: string;
  readonly seed: number;
}

/**
 * Formats a shrunk scenario as a testcase file, with the violation and the origin in its description.
 *
 * The scenario keeps the original expectation, so as a testcase it fails until the bug is fixed. If the
 * original expected the violation, the testcase passes for as long as the violation occurs.
 */
export function formatRegression(
  { scenario, failure }: Pick<ShrinkResult, 'scenario' | 'failure'>,
  { testcase, seed }: Origin,
): string {
  const { row: checkerResult, identity } = failure;
  // A run that an error aborted has no checker result, and only its fingerprint describes it.
  const violation =
    checkerResult?.witness === undefined
      ? formatFingerprint(identity)
      : `${checkerResult.checker}, ${checkerResult.witness.why}`;
  const purpose = scenario.why === '' ? '' : `${scenario.why}. `;
  return formatScenario({
    ...scenario,
    why: `${purpose}Violation: ${violation}`,
    source: `shrunk from ${testcase}, seed ${seed}`,
  });
}

/** Returns a file name made of the testcase, the seed and the checker, such as `partition-7-register`. */
export function formatRegressionName({ identity }: Failure, { testcase, seed }: Origin): string {
  const testcaseName = testcase.slice(testcase.lastIndexOf('/') + 1);
  return `${testcaseName}-${seed}-${identity.checker}`;
}
