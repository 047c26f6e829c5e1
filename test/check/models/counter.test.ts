import test from 'ava';
import { judgeModel } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareVerdicts } from './compare-verdicts.ts';
import { hasOrder } from './every-order.ts';
import { smallCounter } from './small-objects.ts';

/** The rule of Jepsen's `counter` checker, applied to each read. */
function isBetween(operations: readonly ClientOperation[]): boolean {
  const adds = operations.filter(({ f, outcome }) => f === 'add' && outcome !== 'failed');
  const sum = (some: readonly ClientOperation[]): number =>
    some.reduce((total, { input }) => total + Number(input), 0);
  return operations
    .filter(({ f, outcome }) => f === 'read' && outcome === 'ok')
    .every(({ call, return: end = 0, output }) => {
      const certain = adds.filter((add) => add.outcome === 'ok' && (add.return ?? 0) < call);
      const possible = adds.filter((add) => add.call < end);
      return sum(certain) <= Number(output) && Number(output) <= sum(possible);
    });
}

test("each read of a counter gets the verdict of Jepsen's rule", (t) => {
  compareVerdicts(t, 'counter', () => smallCounter(3), isBetween);
});

test('the verdict on a linearizable counter agrees with trying every order', (t) => {
  compareVerdicts(
    t,
    'linearizable-counter',
    (seed) => smallCounter(1 + (seed % 2)),
    (operations) =>
      hasOrder(operations, {
        initial: 0,
        after(sum, { f, input, outcome, output }) {
          if (f === 'add') return [sum + Number(input)];
          return outcome === 'unknown' || output === sum ? [sum] : [];
        },
      }),
  );
});

test('a read that requires one of two adds uses the one that ends first', (t) => {
  const add = { f: 'add', input: 1, outcome: 'ok', line: 1 } as const;
  const read = { f: 'read', output: 1, outcome: 'ok', line: 1 } as const;
  const operations = [
    { ...add, process: 0, call: 0, return: 7 },
    { ...add, process: 1, call: 1, return: 4 },
    { ...read, process: 2, call: 2, return: 3 },
    { ...read, process: 2, call: 5, return: 6 },
  ];
  t.deepEqual(judgeModel('linearizable-counter', operations), { kind: 'holds' });
});
