/** The schema of a scenario file's `expect` section, which maps checker names to the verdicts that they must reach. */

import * as v from 'valibot';
import { joinWithOr } from '../../base/lib/words.ts';
import { CONSISTENCY_MODELS, ISOLATION_LEVELS } from '../../base/model/guarantees.ts';
import { CHECKER_NAMES, type Expectation, RECOVERY_CHECKERS, UNCHECKED } from '../expectation.ts';
import { parseShare } from '../fields/exact-ratio.ts';
import { describeIssue, isMap, type Json, type ValueDescription } from '../fields/schema-builders.ts';

/** The verdicts that can be expected of any checker: it passes (`holds`) or finds a violation (`broken`). */
export const VERDICTS = ['holds', 'broken'];
/**
 * Extra values for the `register` checker: the consistency model that must hold, or `promised` for whatever
 * the configured consistency level guarantees.
 */
const REGISTER_EXPECTATIONS = ['promised', ...CONSISTENCY_MODELS];

/** Suggested values for `availability`, the fraction of operations that must succeed. Any share is accepted. */
const AVAILABILITY_SHARES = ['1/4', '1/2', '3/4', '9/10', '99/100'];

/** Values for `staleness`: a verdict, or an upper bound on how old a read value may be. */
const STALENESS_PATTERN = /^(holds|broken|at most [0-9]{1,7} ticks)$/;

const EXPECT_DESCRIPTION: ValueDescription = {
  allowed: 'checkers and their expected verdicts: { convergence: holds }',
  json: {
    type: 'object',
    additionalProperties: false,
    properties: Object.fromEntries(CHECKER_NAMES.map((checker) => [checker, getJsonSchema(checker)])),
  },
};

function getJsonSchema(checker: string): Json {
  if (checker === 'staleness') return { pattern: STALENESS_PATTERN.source };
  const listedValues = { enum: listAllowedValues(checker) };
  return checker === 'availability'
    ? { anyOf: [listedValues, { type: ['string', 'number'] }] }
    : listedValues;
}

type ExpectSection = Readonly<Record<string, unknown>>;

/** Parses the `expect` map into a list of expectations, in file order. */
export const expectField = v.pipe(
  v.custom<ExpectSection>(isMap, EXPECT_DESCRIPTION.allowed),
  v.rawTransform<ExpectSection, readonly Expectation[]>(({ dataset, addIssue }) => {
    const expectations: Expectation[] = [];
    for (const [name, value] of Object.entries(dataset.value)) {
      const checker = CHECKER_NAMES.find((checkerName) => checkerName === name);
      if (checker === undefined) {
        const path = createIssuePath(name, value, 'key');
        // `convertIssue` takes `expected: 'never'` for an unknown key, and any `message` for the allowed
        // values.
        addIssue({
          input: name,
          expected: 'never',
          message: (issue) => describeIssue(issue, CHECKER_NAMES.join(', '), { words: CHECKER_NAMES }),
          path,
        });
        continue;
      }
      const listedValues = listAllowedValues(checker);
      const wanted = listedValues.find((listed) => listed === value) ?? parseCustomBound(checker, value);
      const unit = checker === 'staleness' ? 'ticks' : undefined;
      if (wanted !== undefined) expectations.push({ checker, wanted });
      else
        addIssue({
          input: value,
          message: (issue) => describeIssue(issue, joinWithOr(listedValues), { words: listedValues, unit }),
          path: createIssuePath(name, value, 'value'),
        });
    }
    return expectations;
  }),
  v.metadata({ description: EXPECT_DESCRIPTION }),
);

/** Returns valibot's path to the key or the value of one entry of `expect`. */
function createIssuePath(key: string, value: unknown, origin: 'key' | 'value'): [v.ObjectPathItem] {
  return [{ type: 'object', origin, input: {}, key, value }];
}

/** Returns the values to suggest for a checker. `availability` and `staleness` also accept other bounds. */
export function listAllowedValues(checker: string): readonly string[] {
  if (checker === 'availability') return [...VERDICTS, ...AVAILABILITY_SHARES];
  if (checker === 'staleness') return [...VERDICTS, 'at most 100 ticks'];
  if (['no-panic', 'expected-reads', 'all-answered', ...RECOVERY_CHECKERS].includes(checker))
    return [...VERDICTS, UNCHECKED];
  // The default of the transaction checkers is `strict-serializable`.
  if (checker.startsWith('txn-')) return [...VERDICTS, ...ISOLATION_LEVELS];
  return checker === 'register' ? [...VERDICTS, ...REGISTER_EXPECTATIONS, UNCHECKED] : VERDICTS;
}

/** Accepts an arbitrary bound for `availability` or `staleness`. Returns undefined for anything else. */
function parseCustomBound(checker: string, value: unknown): string | undefined {
  if (checker === 'availability') return parseShare(value) === undefined ? undefined : String(value);
  return checker === 'staleness' && typeof value === 'string' && STALENESS_PATTERN.test(value)
    ? value
    : undefined;
}
