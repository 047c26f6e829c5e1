import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import { judgeModel, type ModelName } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { smallBank, smallCounter, smallLock, smallQueue, smallRegisters, smallSet } from './small-objects.ts';
import { createRandomOperations, type SmallObject } from './small-operations.ts';

/** Returns the wrong result of an operation; undefined if another one should be changed. */
type ResultFault = (
  operation: ClientOperation,
  all: readonly ClientOperation[],
) => Partial<ClientOperation> | undefined;

const answered =
  (f: string, faultyIndex: (found: Json, all: readonly ClientOperation[]) => Json): ResultFault =>
  ({ f: verb, outcome, output = null }, all) =>
    verb === f && outcome === 'ok' && output !== null ? { output: faultyIndex(output, all) } : undefined;
const succeeded =
  (verb: string): ResultFault =>
  ({ f, outcome }) =>
    f === verb && outcome === 'failed' ? { outcome: 'ok' } : undefined;
const withoutFirst = answered('read', (found) => (Array.isArray(found) ? found.slice(1) : found));
const repeatedDequeue = answered(
  'dequeue',
  (_, all) => all.find(({ f, output }) => f === 'dequeue' && output)?.output ?? 0,
);

const queue = (): SmallObject => smallQueue(Number.POSITIVE_INFINITY, ['enqueue', 'dequeue']);
const registers = (): SmallObject => smallRegisters(['read', 'write']);
const plants: readonly (readonly [ModelName, () => SmallObject, string, ResultFault])[] = [
  ['mutex', () => smallLock(0), 'double lock', succeeded('acquire')],
  ['owner-mutex', () => smallLock(1), 'release without lock', succeeded('release')],
  ['counter', () => smallCounter(3), 'read too low', answered('read', () => 7)],
  ['linearizable-counter', () => smallCounter(1), 'read too low', answered('read', () => 7)],
  ['linearizable-set', smallSet, 'resurrected', withoutFirst],
  ['fifo-queue', queue, 'duplicated', repeatedDequeue],
  ['bank', smallBank, 'wrong total', answered('read', () => ({ a: 2, b: 2 }))],
  ['multi-register', registers, 'unexpected value', answered('read', () => ({ x: 9 }))],
];
for (const [model, begin, anomaly, changeResult] of plants) {
  test(`one wrong result among 4 000 operations of 10 clients is found, with a short witness: ${model}`, (t) => {
    const load = { operations: 4_000, processes: 10, lies: 0, isSure: model.endsWith('mutex') };
    const operations = createRandomOperations(7, begin(), load);
    t.is(judgeModel(model, operations).kind, 'holds');
    const faultyIndex = operations.findLastIndex(
      (one, index) => index < 3_000 && changeResult(one, operations) !== undefined,
    );
    const planted = operations.map((one, index) =>
      index === faultyIndex ? { ...one, ...changeResult(one, operations) } : one,
    );
    const verdict = judgeModel(model, planted);
    if (verdict.kind !== 'broken') return t.fail(verdict.kind);
    t.is(verdict.anomaly, anomaly);
    t.true(verdict.operations.length <= 6, `${verdict.operations.length} operations`);
  });
}

test('a long history of many clients is decided, although it takes more steps than a short one may', (t) => {
  const load = { operations: 20_000, processes: 20, lies: 0, isSure: true };
  const operations = createRandomOperations(7, smallRegisters(['txn']), load);
  t.is(judgeModel('multi-register', operations).kind, 'holds');
});
