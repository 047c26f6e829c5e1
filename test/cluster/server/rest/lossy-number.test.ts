import test from 'ava';
import * as fc from 'fast-check';
import { findLossyNumber } from '../../../../src/cluster/server/rest/lossy-number.ts';

test('a number that would change as a 64-bit float is found at any place', (t) => {
  for (const number of [
    ...['9007199254740993', '-12345678901234567890', '1e400', '-1E+400', '1e-400'],
    ...['76561197960287936', '-36028797018963968', '100000000000000000000000'],
    ...['3.14159265358979323846', '12345678901234.5678', `1${'0'.repeat(500)}1`],
  ]) {
    t.is(findLossyNumber(number), number);
    t.is(findLossyNumber(`{"1e400\\"9007199254740993":[1.5,${number}]}`), number);
  }
});

test('other notations of a number, and digits in a string, are not lossy', (t) => {
  for (const json of [
    ...[
      '9007199254740992',
      '1e23',
      '100000000000000000000',
      '76561197960287940',
      '1.50000000000000000000',
      '0.10000000000000001',
      '75.07593582227101',
      '4.9E-324',
    ],
    ...['-0.0e5', '0e999', '1E5', '"9007199254740993"', '["\\\\","1e400\\"1e400"]'],
  ])
    t.is(findLossyNumber(json), undefined, json);
});

test('no number that JavaScript prints is lossy', async (t) => {
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (number) => {
      // Without a point or an exponent it is an integer, which must keep its digits.
      const ways = [17, 16].map((digits) => number.toPrecision(digits)).filter((text) => /[.e]/.test(text));
      // The largest numbers overflow if they are rounded up.
      for (const written of [String(number), number.toExponential(), ...ways])
        if (Number.isFinite(Number(written))) t.is(findLossyNumber(written), undefined, written);
    }),
    { examples: [[-Number.MAX_VALUE], [Number.MIN_VALUE]] },
  );
});
