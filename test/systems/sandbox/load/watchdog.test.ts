import test from 'ava';
import { findStuckLine, runWithTimeLimit } from '../../../../src/systems/sandbox/load/watchdog.ts';

/** Keeps the processor busy for this long. */
const compute = (ms: number): void => {
  const start = performance.now();
  while (performance.now() - start < ms);
};

test('work that checks the time stops before the limit', (t) => {
  let steps = 0;
  const work = (isLate: () => boolean): void => {
    do {
      compute(5);
      steps += 1;
    } while (!isLate());
  };
  t.true(runWithTimeLimit(work, 5_000));
  t.true(steps > 1);
});

test('endless work is stopped, and its position is reported only if it is endless again', (t) => {
  const spin = (): void => {
    for (;;);
  };
  t.false(runWithTimeLimit(spin, 1));
  t.is(findStuckLine('nowhere', spin), '');
  t.is(
    findStuckLine('nowhere', () => {}),
    undefined,
  );
});
