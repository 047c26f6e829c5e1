/**
 * Turns a shrunk scenario (a failing one, reduced to what the failure needs) into the text and file name of a
 * regression testcase. The caller writes the file.
 */
import { formatScenario } from '../../scenario/format/format.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Failure } from '../failures.ts';
import { parseFingerprint } from '../fingerprint.ts';
import type { ShrinkResult } from './shrink.ts';

/** The testcase and seed that a scenario was shrunk from. */
export interface Origin {
  readonly testcase: string;
  readonly seed: number;
}

/**
 * Records the violation and the origin in a shrunk scenario's description.
 *
 * The scenario keeps the original expectation, so as a testcase it fails until the bug is fixed. If the
 * original expected the violation, the testcase passes for as long as the violation occurs.
 */
function toRegression(shrunk: ShrinkResult, { testcase, seed }: Origin): Scenario {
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
export function formatRegression(shrunk: ShrinkResult, origin: Origin): string {
  return formatScenario(toRegression(shrunk, origin));
}

/** Returns a file name made of the testcase, the seed and the checker, such as `partition-7-register`. */
export function formatRegressionName({ fingerprint }: Failure, { testcase, seed }: Origin): string {
  const testcaseName = testcase.slice(testcase.lastIndexOf('/') + 1);
  return `${testcaseName}-${seed}-${parseFingerprint(fingerprint).checker}`;
}
