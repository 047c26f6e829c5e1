import test from 'ava';
import { BatchTally } from '../../../../src/runner/search/sweep/batch.ts';
import { QueueInbox } from '../../../../src/runner/search/sweep/queue/inbox.ts';
import {
  formatWorkerName,
  isWholeBatch,
  parseProcessCount,
} from '../../../../src/runner/search/sweep/queue/job.ts';

function resultOf(testcase: number, from: number, to: number) {
  const tally = new BatchTally(testcase, from);
  for (let seed = from; seed <= to; seed += 1)
    tally.add({ verdict: 'passed', failures: [], vacuous: [], digest: '0'.repeat(16) });
  return tally.result();
}

test('a batch is done once the results of all its seeds are known, in whatever order they arrive', async (t) => {
  const inbox = new QueueInbox(() => {});
  const done = inbox.runBatch({ testcase: 0, from: 1, to: 5 });
  t.deepEqual(inbox.take(), { batch: { testcase: 0, from: 1, to: 5 }, isolated: false });
  inbox.recordResult(resultOf(0, 1, 2), 20);
  inbox.requeue({ testcase: 0, from: 3, to: 5 });
  const isolated = [3, 4, 5].map((seed) => ({
    batch: { testcase: 0, from: seed, to: seed },
    isolated: true,
  }));
  t.deepEqual([inbox.take(), inbox.take(), inbox.take()], isolated);
  t.is(inbox.take(), undefined);
  for (const seed of [5, 3, 4]) inbox.recordResult(resultOf(0, seed, seed), 10);
  t.true(isWholeBatch(await done, { testcase: 0, from: 1, to: 5 }));
  t.true(inbox.isIdle);
});

test('a batch waits for a pending batch that shares seeds with it', async (t) => {
  const inbox = new QueueInbox(() => {});
  const first = inbox.runBatch({ testcase: 0, from: 1, to: 4 });
  const again = inbox.runBatch({ testcase: 0, from: 3, to: 6 });
  const other = inbox.runBatch({ testcase: 1, from: 3, to: 6 });
  t.deepEqual(
    [inbox.take()?.batch, inbox.take()?.batch, inbox.take()?.batch],
    [{ testcase: 0, from: 1, to: 4 }, { testcase: 1, from: 3, to: 6 }, undefined],
  );
  inbox.recordResult(resultOf(0, 1, 4), 1);
  await first;
  await Promise.resolve();
  t.deepEqual(inbox.take()?.batch, { testcase: 0, from: 3, to: 6 });
  inbox.recordResult(resultOf(0, 3, 6), 1);
  inbox.recordResult(resultOf(1, 3, 6), 1);
  t.true(isWholeBatch(await again, { testcase: 0, from: 3, to: 6 }));
  t.is((await other).length, 1);
});

test('results are rejected if a seed is missing, repeated, out of range or of another testcase', (t) => {
  const batch = { testcase: 0, from: 1, to: 4 };
  const of = (...ranges: [number, number, number][]) =>
    ranges.map(([testcase, from, to]) => [resultOf(testcase, from, to), 1] as const);
  t.true(isWholeBatch(of([0, 3, 4], [0, 1, 2]), batch));
  for (const results of [of(), of([0, 1, 3]), of([0, 1, 3], [0, 3, 4]), of([1, 1, 4]), of([0, 1, 5])])
    t.false(isWholeBatch(results, batch));
});

test('the name of a worker holds its number of processes', (t) => {
  t.is(formatWorkerName("the host's name", 12, 8), 'the-host-s-name/12/8');
  t.is(parseProcessCount('abc:w:host/12/8'), 8);
  t.is(parseProcessCount('abc'), 0);
});
