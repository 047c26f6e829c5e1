import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import type { IsolationLevel } from '../../../src/base/model/guarantees.ts';
import { judgeModel } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { createRandom } from '../small-history.ts';
import { isSerializable, withoutTime } from './every-serial-order.ts';
import { hasSnapshots } from './every-snapshot.ts';
import { createRandomTransactions, getPassingVerdict, type Steps } from './small-transactions.ts';

const HISTORIES = 2_000;

const TRUTH: readonly (readonly [IsolationLevel, (operations: readonly ClientOperation[]) => boolean])[] = [
  ['strict-serializable', isSerializable],
  ['serializable', (operations) => isSerializable(withoutTime(operations))],
  ['snapshot-isolation', (operations) => hasSnapshots(operations)],
];

for (const [isolation, isRight] of TRUTH)
  test(`the verdict on transactions on lists agrees with trying every order: ${isolation}`, (t) => {
    let broken = 0;
    for (let seed = 0; seed < HISTORIES; seed++) {
      const operations = createRandomTransactions(createRandom(seed));
      const { kind } = judgeModel('list-append', operations, { isolation });
      const expected = isRight(operations) ? getPassingVerdict(operations) : 'broken';
      if (expected === 'broken') broken++;
      if (kind !== expected) return t.fail(`seed ${seed}: ${expected}, not ${kind}`);
    }
    t.true(broken > HISTORIES / 10 && broken < (9 * HISTORIES) / 10, `${broken} broken`);
  });

/** Creates sequential transactions (`apart`) or concurrent ones (`together`). */
function createHistory(
  order: 'apart' | 'together',
  ...transactions: readonly (Steps | 'failed')[]
): readonly ClientOperation[] {
  const operations: ClientOperation[] = [];
  for (const [index, steps] of transactions.entries()) {
    if (steps === 'failed') continue;
    const isFailed = transactions[index + 1] === 'failed';
    const call = order === 'apart' ? 2 * index : index;
    operations.push({
      process: index,
      f: 'txn',
      input: steps,
      ...(isFailed ? {} : { output: steps }),
      call,
      return: order === 'apart' ? call + 1 : 100 + index,
      outcome: isFailed ? 'failed' : 'ok',
      line: index + 1,
    });
  }
  return operations;
}

const append = (key: string, value: Json) => ['append', key, value] as const;
const read = (key: string, ...value: readonly Json[]) => ['r', key, value] as const;

/** The smallest history of each anomaly, and the strongest level that it leaves. */
const PLANTED: readonly (readonly [name: string, held: string, readonly ClientOperation[]])[] = [
  [
    'G0 dirty write',
    'no isolation level held',
    createHistory(
      'together',
      [append('x', 1), append('y', 1)],
      [append('x', 2), append('y', 2)],
      [read('x', 1, 2), read('y', 2, 1)],
    ),
  ],
  [
    'G1a aborted read',
    ': read-uncommitted',
    createHistory('together', [append('x', 1)], 'failed', [read('x', 1)]),
  ],
  [
    'G1b intermediate read',
    ': read-uncommitted',
    createHistory('together', [append('x', 1), append('x', 2)], [read('x', 1)], [read('x', 1, 2)]),
  ],
  [
    'G1c circular information flow',
    ': read-uncommitted',
    createHistory('together', [append('x', 1), read('y', 2)], [append('y', 2), read('x', 1)]),
  ],
  [
    'lost update',
    ': monotonic-atomic-view',
    createHistory('together', [read('x'), append('x', 1)], [read('x'), append('x', 2)], [read('x', 1, 2)]),
  ],
  [
    'G-single read skew',
    ': monotonic-atomic-view',
    createHistory('together', [append('x', 1), append('y', 1)], [read('x'), read('y', 1)]),
  ],
  [
    'G2 write skew',
    ': snapshot-isolation',
    createHistory('together', [read('x'), append('y', 1)], [read('y'), append('x', 1)]),
  ],
  [
    'G-single read skew, in real time',
    ': serializable',
    createHistory('apart', [append('x', 1)], [read('x')]),
  ],
  [
    'fractured read',
    ': read-committed',
    createHistory('together', [append('x', 1), append('y', 1)], [read('y', 1), read('x')]),
  ],
  ['future read', 'no isolation level held', createHistory('together', [read('x', 1), append('x', 1)])],
  [
    'reordered appends',
    'no isolation level held',
    createHistory('together', [append('x', 1), append('x', 2)], [read('x', 2)]),
  ],
  ['internal', 'no isolation level held', createHistory('together', [append('x', 1), read('x')])],
  [
    'incompatible order',
    ': read-uncommitted',
    createHistory('together', [append('x', 1)], [append('x', 2)], [read('x', 1, 2)], [read('x', 2, 1)]),
  ],
  ['fabricated element', 'no isolation level held', createHistory('together', [read('x', 9)])],
];

for (const [name, held, operations] of PLANTED)
  test(`${name} is named, with the strongest level that holds`, (t) => {
    const verdict = judgeModel('list-append', operations);
    if (verdict.kind !== 'broken') return t.fail(JSON.stringify(verdict));
    t.is(verdict.anomaly, name);
    t.true(verdict.why.includes(held), verdict.why);
    t.true(verdict.operations.length > 0 && verdict.operations.length <= 3);
  });
