import test from 'ava';
import { judgeModel, type ModelName } from '../../../src/check/judge-model.ts';
import { parseOperations } from './parse-operations.ts';

/** Histories with an anomaly. The operations of its witness are marked with `*`. */
const ANOMALIES: readonly (readonly [ModelName, string, readonly string[]])[] = [
  ['register', 'stale read', ['*a write 1', '*b write 2', '*c read = 1']],
  ['register', 'aborted read', ['*a write 1 !', 'b write 2', '*c read = 1']],
  ['cas-register', 'stale read', ['*a write 1', 'a cas [1,2]', '*a write 1', '*a cas [1,3]', '*b read = 1']],
  ['cas-register', 'unexpected value', ['a write 1', 'a cas [1,2]', '*b read = 7']],
  ['kv', 'stale read', ['*a put "x"', '*b put "y"', '*c get = "x"']],
  [
    'multi-register',
    'stale read',
    ['*a write {"x":1,"y":1}', '*b write {"x":2}', 'c read = {"y":1}', '*c read = {"x":1,"y":1}'],
  ],
  [
    'multi-register',
    'not linearizable',
    ['*a write {"x":1,"y":1} ?', '*b write {"x":2,"y":2} ?', 'c read = {"x":1}', '*c read = {"x":1,"y":2}'],
  ],
  ['mutex', 'double lock', ['a acquire', 'a release', '*b acquire', '*c acquire', '*b release']],
  ['mutex', 'release without lock', ['*a acquire', '*a release', '*b release']],
  ['owner-mutex', 'release without lock', ['a acquire', '*b release']],
  ['reentrant-mutex', 'double lock', ['*a acquire', 'a acquire', 'a release', '*b acquire']],
  ['counter', 'read too low', ['a add 1', '*a add 3', '*b read = 2']],
  ['counter', 'read too high', ['a add 1', 'a add 1 ?', '*b read = 3']],
  ['linearizable-counter', 'stale read', ['a add 1 ?', 'b add 1 ?', '*c read = 2', '*d read = 1']],
  ['set', 'lost', ['*a add 1', 'a add 2', '*b read = [2]']],
  ['set', 'unexpected', ['a add 1', '*b read = [1,9]']],
  ['set-full', 'lost', ['*a add 1', 'a add 2', 'b read = [1,2]', '*b read = [2]']],
  ['set-full', 'duplicated', ['a add 1', '*b read = [1,1]']],
  ['g-set', 'unexpected', ['a add 1', '*b read = [1,2]']],
  ['linearizable-set', 'lost', ['*a add 1', 'a add 2', '*b read = [2]']],
  ['linearizable-set', 'stale read', ['*a add 1', '*b read = []', 'b read = [1]']],
  ['linearizable-set', 'resurrected', ['*a add 1', '*b read = [1]', '*b read = []', '*b read = [1]']],
  ['total-queue', 'lost', ['*a enqueue 1', 'a enqueue 2', 'b dequeue = 2', 'b drain = []']],
  ['total-queue', 'unexpected', ['a enqueue 1', '*b drain = [1,7]']],
  ['fifo-queue', 'reordered', ['*a enqueue 1', '*a enqueue 2', '*b dequeue = 2', '*b dequeue = 1']],
  ['fifo-queue', 'reordered', ['*a enqueue 1', '*a enqueue 2', '*b drain = [2,1]']],
  ['fifo-queue', 'lost', ['*a enqueue 1', '*a enqueue 2', '*b dequeue = 2']],
  ['fifo-queue', 'lost', ['*a enqueue 1', '*b dequeue = null']],
  ['fifo-queue', 'wrongly empty', ['*a enqueue 1', '*b dequeue = null', '*b dequeue = 1']],
  [
    'unordered-queue',
    'duplicated',
    ['*a enqueue 1', 'a enqueue 2', '*b dequeue = 1', 'b dequeue = 2', '*c dequeue = 1'],
  ],
  ['unordered-queue', 'unexpected', ['*a enqueue 1 !', '*b dequeue = 1']],
  [
    'bank',
    'wrong total',
    [
      '*a read = {"a":5,"b":5}',
      'b transfer {"from":"a","to":"b","amount":2}',
      '*a read = {"a":3,"b":5}',
      'a read = {"a":3,"b":7}',
    ],
  ],
  ['bank', 'negative balance', ['a read = {"a":5,"b":5}', '*a read = {"a":-1,"b":11}']],
  ['bank', 'missing balance', ['a read = {"a":5,"b":5}', '*a read = {"a":10,"b":null}']],
  ['bank', 'unexpected account', ['a read = {"a":5,"b":5}', '*a read = {"a":5,"b":4,"c":1}']],
];
for (const [model, anomaly, lines] of ANOMALIES) {
  test(`${model}: the witness of ${anomaly} has the marked operations: ${lines.join(', ')}`, (t) => {
    const operations = parseOperations(lines.map((line) => line.replace('*', '')));
    const verdict = judgeModel(model, operations);
    if (verdict.kind !== 'broken') return t.fail(verdict.kind);
    t.is(verdict.anomaly, anomaly, verdict.why);
    t.deepEqual(
      verdict.operations,
      operations.filter((_, index) => lines[index]?.startsWith('*')),
    );
  });
}

const ALLOWED_HISTORIES: readonly (readonly [ModelName, string, readonly string[]])[] = [
  ['total-queue', 'an element that is delivered twice', ['a enqueue 1', 'b dequeue = 1', 'b drain = [1]']],
  ['total-queue', 'an element whose enqueue ended unknown', ['a enqueue 1 ?', 'b dequeue = 1']],
  ['set-full', 'a read that is late', ['a add 1', 'b read = []', 'b read = [1]']],
  [
    'fifo-queue',
    'an element that a dequeue without an answer took',
    ['a enqueue 1', 'a enqueue 2', 'c dequeue ?', 'b dequeue = 2'],
  ],
  ['mutex', 'a release by another client', ['a acquire', 'b release', 'b acquire']],
  ['overdraft-bank', 'an account below zero', ['a read = {"a":5,"b":5}', 'a read = {"a":-1,"b":11}']],
];
for (const [model, claim, lines] of ALLOWED_HISTORIES) {
  test(`${model} allows ${claim}`, (t) => {
    t.is(judgeModel(model, parseOperations(lines)).kind, 'holds');
  });
}
