import test from 'ava';
import { foldSteps, selectSteps } from '../../../../src/tester/services/explain/traffic/select-steps.ts';
import { listSteps } from '../../../../src/tester/services/explain/traffic/steps.ts';
import { createExampleRun } from './example-run.ts';

const { traffic } = createExampleRun(3, 30);
const steps = listSteps(traffic);
const selected = selectSteps(traffic, steps, traffic.focus?.lanes ?? []);

test('every exchange is a step', (t) => {
  t.is(new Set(steps.flatMap(({ exchange }) => exchange ?? [])).size, traffic.exchanges.length);
});

test('at the failure, the clash, the fault and the reset are shown, and other statements are folded', (t) => {
  t.deepEqual(
    foldSteps(traffic, selected).map(({ step, foldedCount }) => foldedCount ?? step.text),
    [
      'db1 is slow',
      'POST /deposit',
      'POST /deposit',
      'SELECT * FROM wallet WHERE id = 7',
      'SELECT * FROM wallet WHERE id = 7',
      30,
      'UPDATE wallet SET balance = 1 WHERE id = 7',
      'UPDATE wallet SET balance = 1 WHERE id = 7',
      '200 OK',
      'no deposit is lost',
      'app1 resets the connection from user2',
    ],
  );
});

test('a fold opens if any of its steps is opened', (t) => {
  const inner = selected.filter(({ text }) => text === 'SELECT 17').map(({ id }) => id);
  t.is(foldSteps(traffic, selected, new Set(inner)).length, selected.length);
});
