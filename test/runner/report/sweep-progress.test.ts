import test from 'ava';
import { MAX_SEED } from '../../../src/base/lib/random.ts';
import { formatProgress } from '../../../src/runner/report/terminal/sweep.ts';

const PACE = { runs: 100, elapsedMs: 5_000 };

test('the time left of a sweep without a last seed is that of its time limit', (t) => {
  const progress = { done: 100, planned: 2 * MAX_SEED, failed: 0 };
  t.is(
    formatProgress(progress, PACE, { timeLimitMs: 15_000 }),
    '100 runs, 0 not passed, 20 seeds/s, 10 s left',
  );
  t.is(formatProgress(progress, PACE), '100 runs, 0 not passed, 20 seeds/s');
});

test('the time left of a sweep is that of its runs or of its time limit, whichever is shorter', (t) => {
  const progress = { done: 100, planned: 200, failed: 1 };
  t.is(formatProgress(progress, PACE), '100 of 200 runs, 1 not passed, 20 seeds/s, 5.0 s left');
  t.regex(formatProgress(progress, PACE, { timeLimitMs: 7_000 }), / 2\.0 s left$/);
  t.regex(
    formatProgress(progress, PACE, { timeLimitMs: 60_000, workerCount: 2 }),
    / 5\.0 s left, 2 workers$/,
  );
  t.regex(formatProgress(progress, PACE, { timeLimitMs: 4_000 }), / 0\.0 s left$/);
});
