import test from 'ava';
import { ReadBudget } from '../../../../src/cluster/server/runtime/read-budget.ts';

test('reads beyond the budget wait in order, and one that exceeds it runs alone', async (t) => {
  const budget = new ReadBudget(10, 1);
  const steps: number[] = [];
  const read = (bytes: number) =>
    budget.run(bytes, 60_000, async () => {
      await steps.push(bytes);
      steps.push(-bytes);
    });
  await Promise.all([6, 3, 20, 1].map(read));
  t.deepEqual(steps, [6, 3, -6, -3, 20, -20, 1, -1]);
});

test('a read that fails, or waits too long, leaves its room to the next', async (t) => {
  const budget = new ReadBudget(10, 1);
  await t.throwsAsync(budget.run(10, 0, () => Promise.reject(new Error('failed'))));
  void budget.run(5, 0, () => new Promise(() => {}));
  const reads = [budget.run(6, 1, async () => 'large'), budget.run(5, 60_000, async () => 'small')];
  t.deepEqual(await Promise.all(reads), [undefined, 'small']);
});

test('small shares pass the large ones that wait, up to an eighth beyond the limit', async (t) => {
  const budget = new ReadBudget(64, 1);
  const granted = await Promise.all(
    [64, 2, ...Array(9).fill(1)].map((bytes) => budget.reserve(bytes, 0, undefined)),
  );
  t.deepEqual(granted, [true, false, ...Array(8).fill(true), false]);
});
