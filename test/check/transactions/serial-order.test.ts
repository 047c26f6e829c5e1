import test from 'ava';
import { judgeModel } from '../../../src/check/judge-model.ts';
import { createRandom } from '../small-history.ts';
import { createRegisterHistory } from './long-register-history.ts';

const TRANSACTIONS = 2_000;

for (const clients of [2, 10, 40])
  test(`a serial order is found for a long history of ${clients} concurrent clients`, (t) => {
    for (let seed = 1; seed <= 3; seed++) {
      const operations = createRegisterHistory(TRANSACTIONS, clients, createRandom(seed));
      t.deepEqual(judgeModel('rw-register', operations), { kind: 'holds' }, `seed ${seed}`);
    }
  });

test('one stale read in a long history is found', (t) => {
  const operations = createRegisterHistory(TRANSACTIONS, 10, createRandom(1));
  const last = Math.max(...operations.map(({ return: end = 0 }) => end));
  const stale = {
    process: 'late',
    f: 'txn',
    call: last + 1,
    return: last + 2,
    outcome: 'ok',
    line: 0,
  } as const;
  const steps = [['r', 0, 1]];
  const verdict = judgeModel('rw-register', [...operations, { ...stale, input: steps, output: steps }]);
  t.is(verdict.kind, 'broken');
});
