import test from 'ava';
import seedrandom from 'seedrandom';
import { matchData } from '../../../../src/tester/race/check/compare.ts';
import { extendNoise, measureNoise, mergeNoise } from '../../../../src/tester/race/check/noise.ts';
import type { DataRules } from '../../../../src/tester/race/check/normalize.ts';
import { type TableChange, toKeyShape } from '../../../../src/tester/services/traffic/stored-data.ts';
import { change, measure } from './changes.ts';

const isSame = (a: TableChange[], b: TableChange[], rules: DataRules) =>
  matchData(a, [b], rules, 500) === 'equal';
const users = (...rows: readonly object[]) => [change('users', rows, [], { serials: ['number'] })];
const RULES = measure(
  users({
    number: 1,
    hash: 'h-3fa9c1d2',
    at: '2020-01-01 00:00:01+00',
    due: '2020-03-01 00:00:00',
    data: '{"at":1577836801000}',
    seat_id: 1,
    note: 'card 1 costs 30',
    ms: 3,
  }),
  users({
    number: 8,
    hash: 'h-77b0e4aa',
    at: '2020-01-01 00:01:02+00',
    due: '2020-03-01 00:00:00',
    data: '{"at":1577836862000}',
    seat_id: 1,
    note: 'card 8 costs 30',
    ms: 6,
  }),
  ['h-from-request'],
);

for (const [what, a, b, expected] of [
  [
    'new serial keys and the order of rows',
    [
      { number: 2, name: 'x' },
      { number: 3, name: 'y' },
    ],
    [
      { number: 4, name: 'y' },
      { number: 5, name: 'x' },
    ],
    true,
  ],
  [
    'two times within the trial',
    [{ at: '2020-01-01 00:00:01+00' }],
    [{ at: '2020-01-01 00:00:02.2+00' }],
    true,
  ],
  [
    'two times that are further apart',
    [{ at: '2020-01-01 00:00:01+00' }],
    [{ at: '2020-01-01 00:00:31+00' }],
    false,
  ],
  [
    'two times that do not follow the clock',
    [{ due: '2020-03-01 00:00:00' }],
    [{ due: '2020-03-01 00:00:01' }],
    false,
  ],
  ['two times inside of JSON', [{ data: '{"at":1577836801000}' }], [{ data: '{"at":1577836802000}' }], true],
  ['a time and null', [{ at: '2020-01-01T00:00:01Z' }], [{ at: null }], false],
  ['two new hashes', [{ hash: 'h-00000001' }], [{ hash: 'h-00000002' }], true],
  ['a given hash and a new one', [{ hash: 'h-from-request' }], [{ hash: 'h-00000002' }], false],
  [
    'one hash twice and two hashes',
    [{ hash: 'h-00000001' }, { hash: 'h-00000001' }],
    [{ hash: 'h-00000001' }, { hash: 'h-00000002' }],
    false,
  ],
  ['durations that are equal by chance and others', [{ ms: 3 }, { ms: 3 }], [{ ms: 3 }, { ms: 250 }], true],
  [
    'numbers in a column that is named like a key',
    [{ number: 2, seat_id: 2 }],
    [{ number: 3, seat_id: 3 }],
    false,
  ],
  [
    'new keys inside of a text',
    [{ number: 2, note: 'card 2 costs 30' }],
    [{ number: 3, note: 'card 3 costs 30' }],
    true,
  ],
  [
    'amounts beside a key in a text',
    [{ number: 2, note: 'card 2 costs 40' }],
    [{ number: 3, note: 'card 3 costs 50' }],
    false,
  ],
  ['one row and two equal ones', [{ name: 'x' }], [{ name: 'x' }, { name: 'x' }], false],
  ['two balances', [{ balance: 20 }], [{ balance: -30 }], false],
] as const)
  test(`${what} are ${expected ? 'no' : 'a'} difference`, (t) =>
    t.is(isSame(users(...a), users(...b), RULES), expected));

test('identifiers must be renamed consistently', (t) => {
  const orders = (ids: number[], parents: number[]) => [
    change(
      'orders',
      ids.map((id, index) => ({ id, owner: 'ab'[index] })),
      [],
      { serials: ['id'] },
    ),
    change(
      'lines',
      parents.map((parent, index) => ({ parent, item: 'xy'[index] })),
    ),
  ];
  const rules = measure(orders([1], [1]), orders([9], [9]));
  t.true(isSame(orders([3, 1], [3, 1]), orders([1, 2], [1, 2]), rules));
  t.false(isSame(orders([1, 2], [2, 1]), orders([1, 2], [1, 2]), rules));
});

test('random values of any usual form are masked, and a counter beside them is not', (t) => {
  const random = seedrandom('forms');
  const draw = (count: number) => Buffer.from(Array.from({ length: count }, () => random() * 256));
  const forms = [
    () =>
      draw(16)
        .toString('hex')
        .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
    () => draw(20).toString('base64'),
    () => draw(16).toString('base64url'),
    () => draw(3).toString('hex'),
    () => `$2b$10$${draw(39).toString('base64').replaceAll('+', '.')}`,
    () => `https://app/confirm?token=${draw(12).toString('hex')}&user=ann`,
    () => `${random()}`,
    () => `${100_000 + Math.floor(random() * 900_000)}`,
  ];
  for (const form of forms)
    for (let round = 0; round < 100; round += 1) {
      const data = (count: number) => [
        change('options', [
          { value: form() },
          { value: count },
          { value: { [draw(8).toString('hex')]: count } },
        ]),
      ];
      const rules = measure(data(1), data(1));
      t.true(isSame(data(2), data(2), rules), `${form}`);
      t.false(isSame(data(1), data(2), rules), `${form}`);
    }
});

test('a quantity that was random at the start is compared exactly', (t) => {
  const stock = (from: number, to: number) => [change('stock', [{ units: to }], [{ units: from }])];
  t.false(isSame(stock(70, 69), stock(70, 68), measure(stock(70, 69), stock(43, 42))));
});

test('the control of a concurrent run cannot turn an exact column into noise', (t) => {
  const rules = measure(users({ balance: 20 }));
  const noise = extendNoise(rules.noise, measure(users({ balance: 45 }), users({ balance: 20 })).noise);
  t.false(isSame(users({ balance: 45 }), users({ balance: 70 }), { ...rules, noise }));
});

test('tokens that follow the clock may be equal in one run and distinct in another', (t) => {
  const tokens = (...values: string[]) => users(...values.map((hash) => ({ hash })));
  const clock = measureNoise(tokens('h-second-1'), tokens('h-second-2'), 'clock', () => false);
  const noise = mergeNoise([RULES.noise, clock]);
  t.true(isSame(tokens('h-second-1', 'h-second-1'), tokens('h-second-1', 'h-second-2'), { ...RULES, noise }));
});

test('jobs may draw their numbers from a counter in either order', (t) => {
  const jobs = (first: string, second: string, likes: number) => [
    change(
      'job:*',
      [
        { key: 'job:1', to: first },
        { key: 'job:2', to: second },
      ],
      [],
      { key: ['key'] },
    ),
    change('posts', [{ likes }]),
  ];
  t.true(isSame(jobs('a', 'b', 2), jobs('b', 'a', 2), measure()));
  t.false(isSame(jobs('a', 'b', 1), jobs('b', 'a', 2), measure()));
});

test('an ignored column hides only itself, and an ignored table all its rows', (t) => {
  const at = (ticks: number, balance = 5) => [
    change('wallets', [{ balance, seen: { ticks } }]),
    change('log', Array(ticks).fill({ text: 'up' })),
  ];
  const rules = { ...measure(), ignored: ['log', 'wallets.seen', 'wallets.bal'] };
  t.true(isSame(at(1), at(2), rules));
  t.false(isSame(at(1), at(2, 6), rules));
});

test('a cached key may be missing, and a wrong one counts for as long as it lives', (t) => {
  const cached = (value: number, lifetime: NonNullable<TableChange['lifetime']>) => [
    change('price', [{ value }], [], { lifetime }),
  ];
  t.is(matchData([], [cached(7, 'maybe-cached')], measure(), 0), 'equal');
  t.is(matchData(cached(5, 'maybe-cached'), [[], cached(7, 'maybe-cached')], measure(), 0), 'different');
  for (const lifetime of ['expires-soon', 'expires-late'] as const)
    t.is(matchData(cached(5, lifetime), [[], cached(7, lifetime)], measure(), 0), lifetime);
});

test('the shape of a key has no numbers, addresses or tokens', (t) => {
  const keys = ['cart:17:items', 'user:a@b.example', 'sess:Zk3-aB9xQ1mN7pLw2', 'lastSuccessfulLoginAt'];
  t.deepEqual(keys.map(toKeyShape), ['cart:*:items', 'user:*', 'sess:*', 'lastSuccessfulLoginAt']);
});

test('a duration in a text is masked even if both runs have it, and the rest of the text is not', (t) => {
  const log = (...lines: string[]) => users(...lines.map((note) => ({ note })));
  const rules = measure(log('paid in 8ms', 'paid in 4ms'), log('paid in 16ms', 'paid in 8ms'));
  t.true(isSame(log('paid in 8ms'), log('paid in 230ms'), rules));
  t.false(isSame(log('lost in 8ms'), log('open in 8ms'), rules));
});

test('an old value that is written back is not taken for a generated one', (t) => {
  const save = (hash: string) => [
    change('users', [{ bio: 'new', hash }], [{ bio: 'old', hash: 'h-00000001' }]),
  ];
  t.false(isSame(save('h-00000001'), save('h-00000002'), RULES));
});

test('of a log only the number of rows counts', (t) => {
  const rules = { ...measure(), logs: ['users'] };
  t.true(isSame(users({ status: 200 }), users({ status: 404 }), rules));
  t.false(isSame(users({ status: 200 }, { status: 200 }), users({ status: 200 }), rules));
});
