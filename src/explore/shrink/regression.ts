/** Writes a shrunk scenario as a regression testcase. */
import { formatScenario } from '../../scenario/format/format.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Failure } from '../failures.ts';
import { parseFingerprint } from '../fingerprint.ts';
import type { Shrunk } from './shrink.ts';

/** The origin of a shrunk scenario. */
export interface Origin {
  readonly testcase: string;
  readonly seed: number;
}

/**
 * Converts a shrunk scenario to a testcase. It has the expectation of the original that its run violates, so it fails
 * until the bug is fixed. If the original expected the violation, so does the testcase, and it passes while the violation
 * occurs.
 */
function toRegression(shrunk: Shrunk, { testcase, seed }: Origin): Scenario {
  const { scenario, failure } = shrunk;
  const { why } = scenario;
  const { row, fingerprint } = failure;
  const violation = row?.witness === undefined ? fingerprint : `${row.checker}, ${row.witness.why}`;
  return {
    ...scenario,
    why: `${why === '' ? '' : `${why}. `}Not kept here: ${violation}`,
    source: `shrunk from ${testcase}, seed ${seed}`,
  };
}

/** Formats a shrunk scenario as the text of a testcase file. */
export function formatRegression(shrunk: Shrunk, origin: Origin): string {
  return formatScenario(toRegression(shrunk, origin));
}

/** Names the file after the testcase, the seed and the checker: `partition-7-register`. */
export function regressionName({ fingerprint }: Failure, { testcase, seed }: Origin): string {
  const testcaseName = testcase.slice(testcase.lastIndexOf('/') + 1);
  return `${testcaseName}-${seed}-${parseFingerprint(fingerprint).checker}`;
}
