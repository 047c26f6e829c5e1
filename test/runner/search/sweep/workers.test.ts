import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { createPool, LostWorkerError, PoolWorker } from '../../../../src/runner/search/pool/worker-pool.ts';
import { createBatchWorkers } from '../../../../src/runner/search/sweep/batch-feeder.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { seedsOf, sweepScripted, upTo } from './scripted-sweep.ts';
import { scriptedTestcase, spawnScriptedWorker, type WorkerScript } from './scripted-worker.ts';

const BROKEN = { failAt: [3, 8, 21, 22] };

test('a sweep has the same summary with one, two and three workers', async (t) => {
  const [one, ...others] = await Promise.all(
    [1, 2, 3].map((workers) => sweepScripted([BROKEN, {}], { workers, to: 200 })),
  );
  for (const other of others) t.deepEqual(other.summary, one?.summary);
  t.like(one?.summary, { ended: 'finished', left: 0, planned: 400 });
  const [first, second] = one?.summary.testcases ?? [];
  t.like(first, { runs: 200, held: 196, broken: 4 });
  t.deepEqual(first?.groups, [
    { kind: 'broken', failure: 'scripted: even seed', count: 2, seeds: [8, 22] },
    { kind: 'broken', failure: 'scripted: odd seed', count: 2, seeds: [3, 21] },
  ]);
  t.is(first?.digest, second?.digest, 'the same runs have the same digest');
});

test('the unreported seeds of a killed worker are run again, each once', async (t) => {
  const undisturbed = await sweepScripted([BROKEN], { to: 60 });
  let killed = 0;
  const workers = [spawnScriptedWorker(), spawnScriptedWorker()];
  const spare = [...workers];
  const { summary, results } = await sweepScripted([{ ...BROKEN, runMs: 15 }], {
    to: 60,
    spawn: () => spare.pop() ?? spawnScriptedWorker(),
    onDone: (done) => {
      if (done < 10 || killed > 0) return;
      killed += 1;
      must(workers[0], 'worker').kill('SIGKILL');
    },
  });
  t.is(killed, 1);
  t.deepEqual(summary, undisturbed.summary);
  t.deepEqual(seedsOf(results), upTo(60));
});

for (const [title, expectedSpawns] of [
  ['gives a retired process its own job', 0],
  ['replaces a retired process that has died', 1],
] as const)
  test(`a pool ${title}`, async (t) => {
    const job = { testcases: [scriptedTestcase({ crashAt: [2] })] };
    const first = new PoolWorker(job, { size: 1, spawn: spawnScriptedWorker }, new Set());
    await first.run({ testcase: 0, from: 1, to: 1 });
    const predecessor = must(first.retire(), 'a process');
    if (expectedSpawns > 0) {
      predecessor.child.ref();
      predecessor.child.kill('SIGKILL');
      await once(predecessor.child, 'close');
    }
    let spawnCount = 0;
    const spawn = (): ReturnType<typeof spawnScriptedWorker> => {
      spawnCount += 1;
      return spawnScriptedWorker();
    };
    const worker = must(
      createBatchWorkers([scriptedTestcase({})], { size: 1, spawn, predecessor })[0],
      'a worker',
    );
    t.teardown(() => worker.close());
    await worker.run({ testcase: 0, from: 2, to: 2 });
    t.is(spawnCount, expectedSpawns);
  });

test('a seed that crashes every worker is reported as crashed, and no other seed is affected', async (t) => {
  const { summary, results } = await sweepScripted([{ failAt: [4], crashAt: [5] }], { workers: 1 });
  t.like(summary.testcases[0], { runs: 40, held: 38, broken: 1, crashed: 1 });
  t.deepEqual(summary.testcases[0]?.groups[0], {
    kind: 'crashed',
    failure: 'crash: the worker died of SIGKILL',
    count: 1,
    seeds: [5],
  });
  t.deepEqual(seedsOf(results), upTo(40));
});

test('a seed that crashes a worker once is run again and judged', async (t) => {
  const marker = join(temporaryFolder(t), 'died');
  const { summary } = await sweepScripted([{ crashOnceAt: { seed: 9, marker }, failAt: [9] }], {
    workers: 1,
  });
  t.like(summary.testcases[0], { runs: 40, held: 39, broken: 1, crashed: 0 });
});

test('a run that exceeds its timeout counts as crashed', async (t) => {
  const { summary } = await sweepScripted([{ hangAt: [6] }], { runTimeoutMs: 500, to: 12 });
  t.like(summary.testcases[0], { runs: 12, held: 11, crashed: 1 });
  t.deepEqual(summary.testcases[0]?.groups[0]?.failure, 'crash: the worker was stuck');
});

test('one slow seed does not hold up the others', async (t) => {
  const until = join(temporaryFolder(t), 'go-on');
  const { results } = await sweepScripted([{ waitAt: { seed: 2, until } }], {
    to: 80,
    onDone: (done) => {
      if (done >= 50) writeFileSync(until, '');
    },
  });
  t.deepEqual(seedsOf(results), upTo(80));
});

test('workers that cannot start end the sweep with an error', async (t) => {
  await t.throwsAsync(sweepScripted([{ exitAtStart: true }]), {
    message: /workers exit before they are ready: the worker died of status 9/,
  });
});

test('a sweep that was stopped or reached its time limit can be resumed', async (t) => {
  const whole = await sweepScripted([BROKEN]);
  const stopper = new AbortController();
  const stopped = await sweepScripted([{ ...BROKEN, runMs: 20 }], {
    stop: stopper.signal,
    onDone: (done) => void (done >= 5 && stopper.abort()),
  });
  t.is(stopped.summary.ended, 'stopped');
  t.is(stopped.summary.left, 40 - seedsOf(stopped.results).length);
  t.true(stopped.summary.left > 0);
  const timed = await sweepScripted([{ ...BROKEN, hangAt: [30] }], { past: stopped.results, timeMs: 600 });
  t.is(timed.summary.ended, 'time');
  const past = [...stopped.results, ...timed.results];
  const rest = await sweepScripted([BROKEN], { past });
  t.deepEqual(rest.summary, whole.summary);
  t.deepEqual(seedsOf([...past, ...rest.results]), upTo(40));
});

/** Runs one task in the pool as `explore` and `race` do. */
async function runTask(script: WorkerScript, signal?: AbortSignal) {
  let startCount = 0;
  const spawn = () => {
    startCount += 1;
    return spawnScriptedWorker();
  };
  const [worker] = createPool(() => ({ testcases: [scriptedTestcase(script)] }), { size: 1, spawn, signal });
  const error = await worker?.run({ testcase: 0, from: 1, to: 1 }).catch((thrown) => thrown);
  worker?.close();
  return { startCount, error };
}

test('the task of a killed worker is done by a new process', async (t) => {
  const marker = join(temporaryFolder(t), 'died');
  t.deepEqual(await runTask({ crashOnceAt: { seed: 1, marker } }), { startCount: 2, error: undefined });
});

test('a task that kills each of its processes is given up', async (t) => {
  const { startCount, error } = await runTask({ crashAt: [1] });
  t.is(startCount, 3);
  t.true(error instanceof LostWorkerError);
});

test('an abort signal ends a task that hangs, and no process takes it over', async (t) => {
  const { startCount, error } = await runTask({ hangAt: [1] }, AbortSignal.timeout(500));
  t.is(startCount, 1);
  t.true(error instanceof Error);
});
