/** The schema of `expect` in a scenario file: which verdict or limit each checker can be asked for. */
import * as v from 'valibot';
import { either } from '../../lib/words.ts';
import type { Expectation } from '../expectation.ts';
import { CHECKER_NAMES } from '../expectation.ts';
import { parseShare } from './exact-ratio.ts';
import type { ValueDescription } from './schema-builders.ts';

/** Verdicts that may be expected of every checker. */
const VERDICTS = ['holds', 'broken'];
/**
 * Further expectations for the register checker: the strongest model that must hold, or the guarantee of the level.
 */
const REGISTER_EXPECTATIONS = [
  'promised',
  'linearizable',
  'regular',
  'k-atomic',
  'monotonic reads and read your writes',
  'monotonic reads',
  'read your writes',
  'convergent',
];

/** Isolation levels of transactions; strict-serializable by default. */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
];

/** Share of operations that must succeed while there is a majority of replicas. */
const AVAILABILITY_SHARES = ['1/4', '1/2', '3/4', '9/10', '99/100'];

/** Greatest age of values that are read. */
const STALENESS_PATTERN = /^(holds|broken|at most [0-9]{1,7} ticks)$/;

const description: ValueDescription = {
  allowed: 'checkers and what they must say: { convergence: holds }',
  json: {
    type: 'object',
    additionalProperties: false,
    properties: Object.fromEntries(
      CHECKER_NAMES.map((checker) => [
        checker,
        checker === 'staleness'
          ? { pattern: STALENESS_PATTERN.source }
          : checker === 'availability'
            ? { anyOf: [{ enum: listExpectations(checker) }, { type: ['string', 'number'] }] }
            : { enum: listExpectations(checker) },
      ]),
    ),
  },
};

/** Checkers with what is expected of them, in the order of the file. */
export const expectField = v.pipe(
  v.custom<Readonly<Record<string, unknown>>>(
    (input) => typeof input === 'object' && input !== null && !Array.isArray(input),
    description.allowed,
  ),
  v.rawTransform<Readonly<Record<string, unknown>>, readonly Expectation[]>(({ dataset, addIssue }) => {
    const expectations: Expectation[] = [];
    for (const [name, value] of Object.entries(dataset.value)) {
      const createIssuePath = (origin: 'key' | 'value'): [v.IssuePathItem] => [
        { type: 'object', origin, input: {}, key: name, value } as v.ObjectPathItem,
      ];
      const checker = CHECKER_NAMES.find((checkerName) => checkerName === name);
      if (checker === undefined) {
        addIssue({
          input: name,
          expected: 'never',
          message: CHECKER_NAMES.join(', '),
          path: createIssuePath('key'),
        });
        continue;
      }
      const wanted =
        listExpectations(checker).find((expectation) => expectation === value) ??
        matchPattern(checker, value);
      if (wanted !== undefined) expectations.push({ checker, wanted });
      else
        addIssue({
          input: value,
          message: either(listExpectations(checker)),
          path: createIssuePath('value'),
        });
    }
    return expectations;
  }),
  v.metadata({ description }),
);

/** All expectations that a checker allows. */
export function listExpectations(checker: string): readonly string[] {
  if (checker === 'availability') return [...VERDICTS, ...AVAILABILITY_SHARES];
  if (checker === 'staleness') return [...VERDICTS, 'at most 100 ticks'];
  if (checker.startsWith('txn-')) return [...VERDICTS, ...ISOLATION_LEVELS];
  return checker === 'register' ? [...VERDICTS, ...REGISTER_EXPECTATIONS] : VERDICTS;
}

/** Expectations that match a pattern. */
function matchPattern(checker: string, value: unknown): string | undefined {
  if (checker === 'availability') return parseShare(value) === undefined ? undefined : String(value);
  return checker === 'staleness' && typeof value === 'string' && STALENESS_PATTERN.test(value)
    ? value
    : undefined;
}
