import { assert } from '../../../src/base/lib/assert.ts';
import type { Ratio } from '../../../src/base/lib/ratio.ts';

const MAX_DENOMINATOR = 1_000_000;

/** Creates a `Ratio`. Throws unless it is between 0 and 1, with a denominator of at most one million. */
export function ratio(numerator: number, denominator: number): Ratio {
  assert(
    Number.isInteger(numerator) &&
      Number.isInteger(denominator) &&
      numerator >= 0 &&
      numerator <= denominator &&
      denominator <= MAX_DENOMINATOR,
    `not a probability: ${numerator}/${denominator}`,
  );
  return { numerator, denominator };
}
