import { fork } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ExecutionContext } from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { Budget } from '../../../../src/base/os/budget.ts';
import { EXIT } from '../../../../src/base/os/exit-status.ts';
import type { Broker } from '../../../../src/runner/search/queue/broker.ts';
import type { QueueWorkerOptions } from '../../../../src/runner/search/queue/queue-worker.ts';
import { type QueuedTaskSearch, SearchRegistry } from '../../../../src/runner/search/queue/registry.ts';
import { RemoteWorkers } from '../../../../src/runner/search/queue/remote-workers.ts';
import { createTaskJobRunner } from '../../../../src/runner/search/queue/task-runner.ts';
import { needs } from '../../../needs.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { redisFor } from '../sweep/redis-server.ts';
import { BUILD, connect, startQueueWorker } from './scripted-queue.ts';
import { listKeysLeft } from './watch-redis.ts';

const withRedis = needs('redis-server').serial;

const SEARCH: QueuedTaskSearch = {
  kind: 'tasks',
  id: 'race-a',
  name: 'orrery.yaml',
  since: 1,
  build: BUILD,
  job: { search: 'race', file: 'orrery.yaml', seed: 1 },
  hashes: [],
  measuresCoverage: false,
};
const NO_WORKER = { message: /^no worker serves the search; start one in a copy of the project$/ };

const spawn = () =>
  fork(join(repositoryRoot, 'test/runner/search/queue/scripted-tasks.ts'), { execArgv: [] });

async function openSearch(t: ExecutionContext, budget = new Budget()) {
  t.timeout(120_000);
  const redis = await redisFor(t);
  const broker = await connect(t, redis.url);
  const notes: string[] = [];
  const workers = new RemoteWorkers(broker, SEARCH, budget, (note) => notes.push(note));
  t.teardown(() => workers.close());
  const startWorker = async (options: Partial<QueueWorkerOptions> = {}) =>
    startQueueWorker(t, await connect(t, redis.url), { spawn, ...options });
  const gatherOne = async () => must((await workers.gather())[0], 'an executor');
  return { redis, broker, notes, workers, startWorker, gatherOne };
}

async function untilActive(broker: Broker): Promise<void> {
  const queue = broker.openQueue(SEARCH.id);
  while ((await queue.getActiveCount()) === 0) await pause(5);
}

withRedis('the tasks of an executor stay in one process of a machine, and leave no keys', async (t) => {
  const { broker, workers, startWorker } = await openSearch(t);
  await startWorker({ processes: 2 });
  const executors = await workers.gather();
  const pids = await Promise.all(executors.map((executor) => executor.run({})));
  t.is(new Set(pids).size, 2);
  for (const index of [1, 1, 0, 0, 1, 0]) t.is(await executors[index]?.run({}), pids[index]);
  await workers.close();
  t.deepEqual(await listKeysLeft(broker), []);
});

withRedis('the error of a task keeps its exit status, and names the worker', async (t) => {
  const { startWorker, gatherOne } = await openSearch(t);
  await startWorker();
  const error = { status: EXIT.badInput, message: 'no such file' };
  const thrown = await t.throwsAsync((await gatherOne()).run({ error }), { message: /\/1: no such file$/ });
  t.like(thrown, { status: EXIT.badInput });
});

withRedis('a task outlives a restart of Redis, and the loss of its data', async (t) => {
  const { redis, broker, startWorker, gatherOne } = await openSearch(t);
  await startWorker();
  const executor = await gatherOne();
  for (const harm of [() => redis.kill().then(() => redis.start()), () => broker.redis.flushall()]) {
    const result = executor.run({ runMs: 500 });
    await untilActive(broker);
    await harm();
    t.is(typeof (await result), 'number');
  }
});

withRedis('a worker that is interrupted leaves its task to a later one', async (t) => {
  const { broker, notes, startWorker, gatherOne } = await openSearch(t);
  const { stop } = await startWorker();
  const result = (await gatherOne()).run({ runMs: 2_000 });
  await untilActive(broker);
  await stop();
  await startWorker();
  t.is(typeof (await result), 'number');
  t.regex(notes.join('\n'), /^.* is silent, so its work goes to others$/);
});

withRedis('a search whose only worker is of another build says so, and is undecided', async (t) => {
  const { notes, workers, startWorker } = await openSearch(t, new Budget(3_000));
  await startWorker({ build: { ...BUILD, program: 'q' } });
  t.like(await t.throwsAsync(workers.gather(), NO_WORKER), { status: EXIT.undecided });
  t.regex(notes.join('\n'), /^\S+ takes no part: the search uses build p, but this machine has q$/);
});

withRedis('a search whose time is up is undecided if its only worker is connected but silent', async (t) => {
  const { broker, gatherOne } = await openSearch(t, new Budget(3_000));
  const options = { name: 'host/1/1', lockDuration: 50, skipLockRenewal: true, skipStalledCheck: true };
  const silent = broker.openWorker(SEARCH.id, () => new Promise(() => {}), options);
  t.teardown(() => silent.close(true));
  await t.throwsAsync((await gatherOne()).run({}), NO_WORKER);
});

withRedis('a stopped search waits neither for its tasks nor for Redis', async (t) => {
  const stopper = new AbortController();
  const { redis, broker, workers, startWorker, gatherOne } = await openSearch(
    t,
    new Budget(Infinity, stopper.signal),
  );
  await startWorker();
  const result = (await gatherOne()).run({ runMs: 600_000 });
  await untilActive(broker);
  await redis.kill();
  stopper.abort();
  await t.throwsAsync(result, { message: 'the search was stopped' });
  await workers.close();
  await redis.start();
});

withRedis('a worker deletes a killed search once it expires, and turns to the next one', async (t) => {
  const { broker, workers, startWorker, gatherOne } = await openSearch(t);
  const killed = { ...SEARCH, id: 'race-killed', since: 0 };
  await new SearchRegistry(broker).register(killed);
  await broker.openQueue(killed.id).add('job', { executor: 0, task: { runMs: 600_000 } });
  const joined = Promise.withResolvers<string>();
  await startWorker({ log: joined.resolve });
  t.is(await joined.promise, 'race orrery.yaml (race-killed)');
  const key = broker.formatKey('sweeps');
  const entry = JSON.parse(`${await broker.redis.hget(key, killed.id)}`);
  await broker.redis.hset(key, killed.id, JSON.stringify({ ...entry, expiresAt: entry.expiresAt - 31 }));
  t.is(typeof (await (await gatherOne()).run({})), 'number');
  await workers.close();
  t.deepEqual(await listKeysLeft(broker), []);
});

withRedis('a job that comes again carries the coverage facts that were lost with its result', async (t) => {
  const runner = createTaskJobRunner(SEARCH, 'host', { size: 1, spawn });
  t.teardown(runner.close);
  const run = (id: string) => runner.run({ id, data: { executor: 0, task: { covers: 'app.js' } } });
  const reply = { code: { units: [{ file: 'app.js', hasRun: true }] } };
  t.like(await run('job-1'), reply);
  t.like(await run('job-2'), { code: undefined });
  t.like(await run('job-1'), reply);
});
