import test from 'ava';
import { toRow } from '../../../src/base/model/stored-data.ts';
import { listDifferences, listMixture } from '../../../src/check/races/differences.ts';

const data = (accounts: object[], payments: object[]) => [
  { name: 'accounts', rows: accounts.map(toRow) },
  { name: 'payments', rows: payments.map(toRow) },
];
const OLD = { id: 1, a: 0, b: 0, c: 0 };
const NEW = { id: 1, a: 1, b: 1, c: 1 };

test('the first differences of a mixture tell it from each right outcome', (t) => {
  const [first, second] = listDifferences(data([NEW], []), [data([OLD], []), data([NEW], [{ id: 1 }])]);
  t.deepEqual([first?.label, second?.label], ['accounts[1].a', 'rows of payments']);
});

test('a missing row of half a request comes before a value of a new row', (t) => {
  const differences = listMixture(data([OLD], []), [data([], []), data([NEW], [{ id: 1 }])]);
  t.deepEqual(
    differences.slice(0, 2).map(({ label }) => label),
    ['rows of accounts', 'rows of payments'],
  );
});
