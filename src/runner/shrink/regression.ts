/**
 * Turns a shrunk scenario (a failing one, reduced to what the failure needs) into the scenario and file name of a
 * regression testcase. The caller writes the file.
 */

import type { Scenario } from '../../scenario/scenario.ts';
import type { Failure } from '../explain/identity/failures.ts';
import { formatFingerprint } from '../run/failure-identity.ts';
import type { ShrinkResult } from './shrink.ts';

/** The testcase and seed that a scenario was shrunk from. */
export interface Origin {
  readonly testcase: string;
  readonly seed: number;
}

/**
 * Returns a shrunk scenario with the violation and the origin in its description.
 *
 * The scenario keeps the original expectation, so as a testcase it fails until the bug is fixed. If the
 * original expected the violation, the testcase passes for as long as the violation occurs.
 */
export function describeRegression(
  { scenario, failure, isMinimal }: Pick<ShrinkResult, 'scenario' | 'failure' | 'isMinimal'>,
  { testcase, seed }: Origin,
): Scenario {
  const { row: checkerResult, identity } = failure;
  // A run that an error aborted has no checker result, and only its fingerprint describes it.
  const violation =
    checkerResult?.witness === undefined
      ? formatFingerprint(identity)
      : `${checkerResult.checker}, ${checkerResult.witness.why}`;
  // A scenario that is shrunk again has its earlier violation.
  const why = scenario.why.replace(/(?:^|\. )Violation: .*/s, '');
  const purpose = why === '' ? '' : `${why.replace(/\.$/, '')}. `;
  return {
    ...scenario,
    why: `${purpose}Violation: ${violation}`,
    source: `${isMinimal ? 'shrunk' : 'not fully shrunk'} from ${testcase}, seed ${seed}`,
    ...(scenario.finding && { finding: { ...scenario.finding, digest: failure.digest } }),
    remarks: scenario.remarks.filter((remark) => !scenario.swarmRemarks?.includes(remark)),
  };
}

/** Returns a file name made of the testcase, the seed and the checker, such as `partition-7-register`. */
export function formatRegressionName({ identity }: Failure, { testcase, seed }: Origin): string {
  const testcaseName = testcase.slice(testcase.lastIndexOf('/') + 1);
  return `${testcaseName}-${seed}-${identity.checker}`;
}
