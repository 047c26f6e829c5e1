import test, { type ExecutionContext } from 'ava';
import { isWholeBatch } from '../../../../src/runner/search/queue/batch-job.ts';
import { createBatchJobRunner } from '../../../../src/runner/search/queue/batch-runner.ts';
import { formatWorkerName, parseProcessCount } from '../../../../src/runner/search/queue/worker-name.ts';
import { BatchTally } from '../../../../src/runner/search/sweep/batch.ts';
import { scriptedTestcase, spawnScriptedWorker, type WorkerScript } from '../sweep/scripted-worker.ts';

function resultOf(testcase: number, from: number, to: number) {
  const tally = new BatchTally(testcase, from);
  for (let seed = from; seed <= to; seed += 1)
    tally.add({ verdict: 'passed', failures: [], vacuous: [], digest: '0'.repeat(16) });
  return tally.result();
}

function createRunner(t: ExecutionContext, ...scripts: WorkerScript[]) {
  const testcases = scripts.map((script) => scriptedTestcase(script));
  const runner = createBatchJobRunner(testcases, { size: 2, spawn: spawnScriptedWorker });
  t.teardown(runner.close);
  return runner;
}

test('a batch is done once all its seeds have results, and runs seed by seed after a crash', async (t) => {
  const batch = { testcase: 0, from: 1, to: 5 };
  const results = await createRunner(t, { crashAt: [3] }).run({ data: batch });
  t.true(isWholeBatch(results, batch));
  t.deepEqual(
    results.flatMap(([{ from, to }]) => (to < 3 ? [] : [[from, to]])).sort(),
    [3, 4, 5].map((seed) => [seed, seed]),
  );
});

test('batches that share seeds each get their own results', async (t) => {
  const runner = createRunner(t, {}, {});
  const batches = [
    { testcase: 0, from: 1, to: 4 },
    { testcase: 0, from: 3, to: 6 },
    { testcase: 1, from: 3, to: 6 },
  ];
  await Promise.all(batches.map(async (data) => t.true(isWholeBatch(await runner.run({ data }), data))));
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
