/** `FUZZ_RUNS` gives each parser that many inputs, and `FUZZ_SEED` other inputs. */
import test from 'ava';
import * as fc from 'fast-check';
import { HistoryError } from '../../../src/check/history/history-error.ts';
import { ScenarioError } from '../../../src/scenario/scenario-error.ts';
import { IS_SOAK } from '../../soak.ts';

const RUNS = Number(process.env['FUZZ_RUNS'] ?? (IS_SOAK ? 50_000 : 100));
const SEED = Number(process.env['FUZZ_SEED'] ?? 1);

const WORDS = [
  ...'"\'`[]{}(),:;=#$&*!|\\ \t\r\n-.09\u00a0\ud800\u001b',
  '',
  ...'#_ #{ #< ${A:- nil null 1e999 __proto__ constructor cas read txn append info fail time key ```'.split(
    ' ',
  ),
];
const EDITS = fc.array(
  fc.record({
    place: fc.noBias(fc.nat()),
    length: fc.constantFrom(0, 0, 1, 3, 5, 30),
    /** Without one, the text at the place is repeated. */
    word: fc.option(fc.constantFrom(...WORDS)),
    count: fc.oneof(
      { arbitrary: fc.constantFrom(1, 1, 2), weight: 30 },
      { arbitrary: fc.constantFrom(300, 10_000), weight: 1 },
    ),
  }),
  { minLength: 1, maxLength: 4 },
);

export function declareFuzzing(
  name: string,
  samples: readonly string[],
  parse: (text: string) => unknown,
  otherErrors: readonly (new (...args: never[]) => Error)[] = [],
): void {
  test(`the parser of ${name} reads damaged input, or refuses it with an error for the user`, async (t) => {
    const property = fc.property(fc.constantFrom(...samples), EDITS, (sample, edits) => {
      const damaged = edits.reduce((text, { place, length, word, count }) => {
        const at = place % (text.length + 1);
        return (
          text.slice(0, at) + (word ?? text.slice(at, at + length)).repeat(count) + text.slice(at + length)
        );
      }, sample);
      try {
        parse(damaged);
      } catch (error) {
        if (![HistoryError, ScenarioError, ...otherErrors].some((type) => error instanceof type)) throw error;
      }
    });
    await t.notThrowsAsync(() => fc.assert(property, { seed: SEED, numRuns: RUNS, endOnFailure: true }));
  });
}
