import test from 'ava';
import { ConcurrencyLimit } from '../../../../src/cluster/server/runtime/concurrency-limit.ts';

/**
 * Starts operations, and completes them slowly.
 * @returns how many were started before the first one completed
 */
function countStartedAtOnce(limit: ConcurrencyLimit, count: number): number {
  let started = 0;
  for (let index = 0; index < count; index += 1)
    limit.run(() => {
      started += 1;
      return true;
    });
  return started;
}

test('operations beyond the limit wait in order, and start as others complete', (t) => {
  const limit = new ConcurrencyLimit({ slowMs: 50, maxWeight: 100 }, () => 0);
  const order: number[] = [];
  for (let index = 0; index < 10_000; index += 1)
    limit.run(() => {
      order.push(index);
      return true;
    });
  const first = order.length;
  t.true(first > 0 && first < 10_000);
  for (let completed = 0; completed < 10_000; completed += 1) limit.finish(1);
  t.deepEqual(
    order,
    Array.from({ length: 10_000 }, (_, index) => index),
  );
});

test('the limit grows while replies are fast, and shrinks when they are slow', (t) => {
  const limit = new ConcurrencyLimit({ slowMs: 50, maxWeight: 100 }, () => 0);
  const complete = (count: number, tookMs: number) => {
    for (let index = 0; index < count; index += 1) {
      limit.run(() => true);
      limit.finish(tookMs);
    }
  };
  complete(5_000, 1);
  const wide = countStartedAtOnce(limit, 10_000);
  for (let index = 0; index < 10_000; index += 1) limit.finish(100);
  const narrow = countStartedAtOnce(limit, 10_000);
  t.true(wide > narrow && narrow > 0);
});

test('thousands of operations that are no longer wanted free the queue at once', (t) => {
  const limit = new ConcurrencyLimit({ slowMs: 50, maxWeight: 100 }, () => 0);
  countStartedAtOnce(limit, 200);
  for (let index = 0; index < 50_000; index += 1) limit.run(() => false);
  let isStarted = false;
  limit.run(() => {
    isStarted = true;
    return true;
  });
  for (let completed = 0; completed < 200; completed += 1) limit.finish(1);
  t.true(isStarted);
});

test('the estimated wait is how long the next operation has waited, and zero for an empty queue', (t) => {
  let now = 0;
  const limit = new ConcurrencyLimit({ slowMs: 50, maxWeight: 100 }, () => now);
  t.is(limit.waitMs, 0);
  const started = countStartedAtOnce(limit, 100);
  now = 300;
  t.is(limit.waitMs, 300);
  for (let index = started; index < 100; index += 1) limit.finish(1);
  t.is(limit.waitMs, 0);
});

test('heavy operations wait for each other, and those without a weight do not', (t) => {
  const limit = new ConcurrencyLimit({ slowMs: 50, maxWeight: 100 }, () => 0);
  const started: number[] = [];
  for (const weight of [60, 500, 70, 0, 80]) limit.run(() => started.push(weight) > 0, weight);
  t.deepEqual(started, [60, 500, 0]);
  limit.finish(1, 500);
  t.deepEqual(started, [60, 500, 0, 70]);
  limit.finish(1, 60);
  t.deepEqual(started, [60, 500, 0, 70, 80]);
});
