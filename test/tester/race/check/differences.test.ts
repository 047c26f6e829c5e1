import test from 'ava';
import { listDifferences } from '../../../../src/tester/race/check/differences.ts';
import { change, measure } from './changes.ts';

const data = (accounts: object[], payments: object[]) => [
  change('accounts', accounts),
  change('payments', payments),
];
const OLD = { id: 1, a: 0, b: 0, c: 0 };
const NEW = { id: 1, a: 1, b: 1, c: 1 };

test('the first differences of a mixture tell it from each right outcome', (t) => {
  const [first, second] = listDifferences(
    [data([NEW], []), data([OLD], []), data([NEW], [{ id: 1 }])],
    measure(),
    0,
  );
  t.deepEqual([first?.label, second?.label], ['accounts[1].a', 'rows of payments']);
});

test('a missing row of half a request comes before a value of a new row', (t) => {
  const differences = listDifferences(
    [data([OLD], []), data([], []), data([NEW], [{ id: 1 }])],
    measure(),
    0,
    'mixture',
  );
  t.deepEqual(
    differences.slice(0, 2).map(({ label }) => label),
    ['rows of accounts', 'rows of payments'],
  );
});

test('a number of rows includes those that no run has touched', (t) => {
  const add = (...rows: object[]) => [change('users', rows, [], { earlierCount: 70 })];
  t.like(listDifferences([add(OLD, OLD), add(OLD), []], measure(), 0), [
    { found: '72', right: ['71', '70'] },
  ]);
});

test('an identifier that is used twice is shown', (t) => {
  const codes = (...values: string[]) => [
    change(
      'gifts',
      values.map((code) => ({ code })),
    ),
  ];
  const rules = measure(codes('k3j4h5g6'), codes('p0o9i8u7'));
  t.like(listDifferences([codes('a1s2d3f4', 'a1s2d3f4'), codes('a1s2d3f4', 'z1x2c3v4')], rules, 0), [
    { label: 'gifts.code', found: 'a1s2d3f4, a1s2d3f4' },
  ]);
});

test('values that are only in the wrong rows are shown in the order of those', (t) => {
  const seats = (ann: number, bob: number) => [
    change('tickets', [
      { guest: 'ann', seat: ann },
      { guest: 'bob', seat: bob },
    ]),
  ];
  t.like(listDifferences([seats(2, 1), seats(1, 2)], measure(), 0), [
    { label: 'tickets.seat', found: '2, 1', right: ['1, 2'] },
  ]);
});

test('stored data comes before calls, so that it names the finding', (t) => {
  const pay = (...rows: object[]) => [
    change('POST bank/charges', rows, [], { noun: 'calls' }),
    change('payments', rows),
  ];
  t.deepEqual(
    listDifferences([pay(OLD, OLD), pay(OLD)], measure(), 0).map(({ label }) => label),
    ['rows of payments', 'calls of POST bank/charges'],
  );
});
