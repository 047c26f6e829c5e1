import test from 'ava';
import * as fc from 'fast-check';

/** Most properties report through ava's assertions, which throw. `shape.ts` checks that each is awaited. */
test('a property fails its test if it returns false, throws, or fails an assertion', async (t) => {
  const predicates = [
    (_, number) => number < 100,
    (_, number) => BigInt(number / 2) >= 0n,
    (attempt, number) => void attempt.true(number < 100),
  ];
  for (const predicate of predicates) {
    const result = await t.try(async (attempt) => {
      attempt.pass();
      await fc.assert(
        fc.property(fc.nat(), (number) => predicate(attempt, number)),
        { seed: 1 },
      );
    });
    result.discard();
    t.false(result.passed, `${predicate}`);
  }
});
