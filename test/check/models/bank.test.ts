import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import { judgeModel } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareVerdicts } from './compare-verdicts.ts';
import { smallBank } from './small-objects.ts';

test('balances may be a list with one number for each account', (t) => {
  const read = (call: number, output: Json): ClientOperation => ({
    process: 0,
    f: 'read',
    outcome: 'ok',
    output,
    call,
    return: call + 1,
    line: call + 1,
  });
  t.is(judgeModel('bank', [read(0, [10, 10]), read(2, [15, 5])]).kind, 'holds');
  t.like(judgeModel('bank', [read(0, [10, 10]), read(2, null)]), { anomaly: 'wrong total' });
  t.like(judgeModel('bank', [read(0, [10, 10]), read(2, [15, 10])]), { anomaly: 'wrong total' });
  t.like(judgeModel('bank', [read(0, [10, 10]), read(2, [10, 5, 5])]), { anomaly: 'unexpected account' });
});

function balancesIn(operations: readonly ClientOperation[]): readonly (readonly unknown[])[] {
  return operations
    .filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
    .map(({ output }) => Object.values(output ?? {}));
}

for (const [model, least] of [
  ['bank', 0],
  ['overdraft-bank', Number.NEGATIVE_INFINITY],
] as const) {
  test(`each read of a bank gets the verdict of Jepsen's rule: ${model}`, (t) => {
    compareVerdicts(t, model, smallBank, (operations) => {
      const reads = balancesIn(operations);
      const totals = reads.map((read) => read.reduce<number>((sum, one) => sum + Number(one), 0));
      return new Set(totals).size === 1 && reads.every((read) => read.every((one) => Number(one) >= least));
    });
  });
}
