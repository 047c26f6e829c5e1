import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import { judgeModel } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { createRandom } from '../small-history.ts';
import { isSerializable, withoutTime } from './every-serial-order.ts';
import { createRandomTransactions, getPassingVerdict, onRegisters } from './small-transactions.ts';

const HISTORIES = 2_000;

for (const isolation of ['strict-serializable', 'serializable'] as const)
  test(`the verdict on transactions on registers agrees with trying every order: ${isolation}`, (t) => {
    let broken = 0;
    for (let seed = 0; seed < HISTORIES; seed++) {
      const operations = onRegisters(createRandomTransactions(createRandom(seed)));
      const { kind } = judgeModel('rw-register', operations, { isolation });
      const isRight = isSerializable(isolation === 'serializable' ? withoutTime(operations) : operations);
      if (!isRight) broken++;
      if (kind !== (isRight ? getPassingVerdict(operations) : 'broken'))
        return t.fail(`seed ${seed}: ${kind}`);
    }
    t.true(broken > HISTORIES / 10 && broken < (9 * HISTORIES) / 10, `${broken} broken`);
  });

type Steps = readonly (readonly [verb: string, key: string, value: Json])[];

function createConcurrent(...transactions: readonly Steps[]): readonly ClientOperation[] {
  return transactions.map((steps, index) => ({
    process: index,
    f: 'txn',
    input: steps,
    output: steps,
    call: index,
    return: 100 + index,
    outcome: 'ok',
    line: index + 1,
  }));
}

const PLANTED: readonly (readonly [name: string, ...Steps[]])[] = [
  [
    'G1b intermediate read',
    [
      ['w', 'x', 1],
      ['w', 'x', 2],
    ],
    [['r', 'x', 1]],
  ],
  [
    'G1c circular information flow',
    [
      ['w', 'x', 1],
      ['r', 'y', 2],
    ],
    [
      ['w', 'y', 2],
      ['r', 'x', 1],
    ],
  ],
  [
    'lost update',
    [
      ['r', 'x', null],
      ['w', 'x', 1],
    ],
    [
      ['r', 'x', null],
      ['w', 'x', 2],
    ],
  ],
  [
    'G-single read skew',
    [
      ['w', 'x', 1],
      ['w', 'y', 1],
    ],
    [
      ['r', 'x', null],
      ['r', 'y', 1],
    ],
  ],
  [
    'G2 write skew',
    [
      ['r', 'x', null],
      ['w', 'y', 1],
    ],
    [
      ['r', 'y', null],
      ['w', 'x', 1],
    ],
  ],
  [
    'internal',
    [
      ['w', 'x', 1],
      ['r', 'x', null],
    ],
  ],
  ['fabricated value', [['r', 'x', 9]]],
];

for (const [name, ...transactions] of PLANTED)
  test(`${name} on registers is named`, (t) => {
    const verdict = judgeModel('rw-register', createConcurrent(...transactions));
    t.is(verdict.kind === 'broken' ? verdict.anomaly : JSON.stringify(verdict), name);
  });

test('an empty register differs from one with the text null', (t) => {
  const [reading, writing] = createConcurrent([['r', 'x', null]], [['w', 'x', 'null']]);
  if (reading === undefined || writing === undefined) return t.fail();
  const operations = [
    { ...reading, return: 1 },
    { ...writing, call: 2 },
  ];
  t.like(judgeModel('rw-register', operations), { kind: 'holds' });
});

const FROM_ZERO = createConcurrent(
  [
    ['r', 'x', 0],
    ['w', 'x', 1],
  ],
  [
    ['r', 'x', 1],
    ['r', 'y', 0],
  ],
);

for (const [initial, kind] of [
  [0, 'holds'],
  [{ x: 0, y: 0 }, 'holds'],
  [{ x: 0 }, 'broken'],
  [null, 'broken'],
  [2, 'broken'],
] as const)
  test(`registers that reads find at 0 begin with ${JSON.stringify(initial)}: ${kind}`, (t) => {
    t.is(judgeModel('rw-register', FROM_ZERO, { initial }).kind, kind);
  });

test('a read of the initial value after a write is stale', (t) => {
  const stale = createConcurrent([['w', 'x', 1]], [['r', 'x', 1]], [['r', 'x', 0]]).map(
    (operation, index) => ({
      ...operation,
      call: 2 * index,
      return: 2 * index + 1,
    }),
  );
  t.is(judgeModel('rw-register', stale, { initial: 0 }).kind, 'broken');
});

test('a write of the initial value is rejected, since reads could not tell them apart', (t) => {
  t.throws(
    () => judgeModel('rw-register', createConcurrent([['w', 'x', 0]], [['r', 'x', 0]]), { initial: 0 }),
    {
      message: /0 is written to "x" a second time/,
    },
  );
});
