import { setTimeout as pause } from 'node:timers/promises';
import test from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { Broker } from '../../../../src/runner/search/queue/broker.ts';
import { SearchRegistry } from '../../../../src/runner/search/queue/registry.ts';
import { fetchStoredResults } from '../../../../src/runner/search/queue/sweep-executor.ts';
import { needs } from '../../../needs.ts';
import { redisFor } from '../sweep/redis-server.ts';
import { seedsOf, sweepScripted, upTo } from '../sweep/scripted-sweep.ts';
import { BUILD, connect, queueExecutor, startQueueWorker } from './scripted-queue.ts';
import { listKeysLeft } from './watch-redis.ts';

const withRedis = needs('redis-server').serial;

const SCRIPT = { failAt: [3, 8, 21, 22], runMs: 4 };

withRedis('a sweep through a queue has the same summary as one with local workers', async (t) => {
  const redis = await redisFor(t);
  const scripts = [{ ...SCRIPT, crashAt: [5] }, {}];
  const broker = await connect(t, redis.url);
  // On a busy machine a short lease would expire, which ends a seed for another reason.
  for (let i = 0; i < 2; i += 1) startQueueWorker(t, await connect(t, redis.url), { leaseMs: 60_000 });
  const [there, here] = await Promise.all([
    sweepScripted(scripts, { to: 80, executor: queueExecutor(broker, scripts) }),
    sweepScripted(scripts, { to: 80 }),
  ]);
  t.deepEqual(there.summary, here.summary);
  t.like(there.summary.testcases[0], { runs: 80, held: 75, broken: 4, crashed: 1 });
  t.deepEqual(await listKeysLeft(broker), [], 'nothing is left behind');
});

withRedis('a worker leaves no keys in a queue that was deleted', async (t) => {
  const redis = await redisFor(t);
  const broker = await connect(t, redis.url);
  // With so short a lease it renews its locks between the end of the sweep and noticing it.
  startQueueWorker(t, await connect(t, redis.url), { leaseMs: 50 });
  await sweepScripted([{}], { to: 9, executor: queueExecutor(broker, [{}]) });
  t.deepEqual(await listKeysLeft(broker), []);
});

withRedis(
  'a restart of Redis delays a sweep, and each seed still counts once, even if Redis lost its data',
  async (t) => {
    const redis = await redisFor(t);
    const changes: boolean[] = [];
    const broker = await connect(t, redis.url, (isLost) => changes.push(isLost));
    startQueueWorker(t, await connect(t, redis.url));
    let killed = false;
    let flushed = false;
    const { summary, results } = await sweepScripted([SCRIPT], {
      to: 300,
      executor: queueExecutor(broker, [SCRIPT]),
      onDone: (done) => {
        if (done > 50 && !killed) {
          killed = true;
          void redis.kill().then(() => redis.start());
        } else if (done > 150 && !flushed) {
          flushed = true;
          void broker.redis.flushall();
        }
      },
    });
    t.deepEqual(changes.slice(0, 2), [true, false]);
    t.deepEqual([killed, flushed], [true, true]);
    t.deepEqual(seedsOf(results), upTo(300));
    t.deepEqual(summary, (await sweepScripted([SCRIPT], { to: 300 })).summary);
  },
);

withRedis('the results of an interrupted sweep can be fetched from its queue, each seed once', async (t) => {
  const redis = await redisFor(t);
  const stopper = new AbortController();
  const lost = await connect(t, redis.url);
  const { stop } = startQueueWorker(t, await connect(t, redis.url));
  let doneCount = 0;
  const interrupted = sweepScripted([SCRIPT], {
    to: 200,
    executor: queueExecutor(lost, [SCRIPT], 'sweep-a'),
    stop: stopper.signal,
    onDone: (done) => {
      doneCount = done;
    },
  });
  // An interruption discards the waiting batches, so it leaves a result only if a worker has begun one.
  const queue = lost.openQueue('sweep-a');
  while (doneCount < 200 && (doneCount === 0 || (await queue.getActiveCount()) === 0)) await pause(1);
  stopper.abort();
  const first = await interrupted;
  await queue.close();
  t.is(first.summary.ended, 'stopped');
  await stop();
  const broker = await connect(t, redis.url);
  const fetched = await fetchStoredResults(broker, 'sweep-a');
  t.true(fetched.length > 0, 'workers finished their current batches');
  await new SearchRegistry(broker).delete('sweep-a');
  t.deepEqual(await broker.redis.keys('*'), []);
  const past = [...first.results, ...fetched];
  startQueueWorker(t, await connect(t, redis.url));
  const rest = await sweepScripted([SCRIPT], {
    to: 200,
    past,
    executor: queueExecutor(broker, [SCRIPT], 'sweep-b'),
  });
  t.deepEqual(seedsOf([...past, ...rest.results]), upTo(200));
  t.deepEqual(rest.summary, (await sweepScripted([SCRIPT], { to: 200 })).summary);
});

withRedis(
  'a worker of another build, or with another digest of the sample run, is refused with the reason',
  async (t) => {
    const redis = await redisFor(t);
    const broker = await connect(t, redis.url);
    const stopper = new AbortController();
    const executor = queueExecutor(broker, [SCRIPT]);
    const swept = sweepScripted([SCRIPT], { to: 9, executor, stop: stopper.signal });
    const wrong = [
      [{ version: '2' }, /sweep-a of another build: the search uses version 1, but this machine has 2$/],
      [{ program: 'q' }, /the search uses build p, but this machine has q$/],
      [
        { digest: 'e', node: 'm' },
        /a probe run has digest d under the search's Node\.js n, but e under Node\.js m here$/,
      ],
    ] as const;
    for (const [difference, message] of wrong) {
      const { ended } = startQueueWorker(t, await connect(t, redis.url), {
        build: { ...BUILD, ...difference },
      });
      await t.throwsAsync(ended, { name: 'OtherBuildError', message });
    }
    t.deepEqual(await broker.redis.keys('*:stalled'), [], 'none of them has used the queue');
    stopper.abort();
    t.is((await swept).summary.left, 9);
  },
);

withRedis('workers serve the oldest sweep first, and skip one without batches', async (t) => {
  const redis = await redisFor(t);
  const broker = await connect(t, redis.url);
  const served: string[] = [];
  const fed = (id: string, since: number) =>
    sweepScripted([SCRIPT], { to: 20, executor: queueExecutor(broker, [SCRIPT], id, since) });
  await broker.redis.hset(
    broker.formatKey('sweeps'),
    'sweep-0',
    JSON.stringify({
      kind: 'sweep',
      id: 'sweep-0',
      name: '',
      build: BUILD,
      testcases: [],
      runTimeoutMs: 1,
      since: 0,
    }),
  );
  const both = Promise.all([fed('sweep-b', 2), fed('sweep-a', 1)]);
  const queues = [broker.openQueue('sweep-a'), broker.openQueue('sweep-b')];
  for (const queue of queues) while ((await queue.getWaitingCount()) === 0) await pause(20);
  startQueueWorker(t, await connect(t, redis.url), {
    log: (line) => served.push(line),
  });
  t.deepEqual(
    (await both).map(({ results }) => seedsOf(results)),
    [upTo(20), upTo(20)],
  );
  // A worker whose sweep is slow to queue batches looks for another, and may return to the same one.
  t.deepEqual([...new Set(served)], ['sweep sweep-a (sweep-a)', 'sweep sweep-b (sweep-b)']);
});

withRedis('a new worker takes over the batches of a lost one', async (t) => {
  const redis = await redisFor(t);
  const broker = await connect(t, redis.url);
  const swept = sweepScripted([{}], { to: 3, executor: queueExecutor(broker, [{}]) });
  const lost = broker.openWorker('sweep-a', () => new Promise(() => {}), {
    concurrency: 10,
    lockDuration: 200,
    stalledInterval: 200,
  });
  const queue = broker.openQueue('sweep-a');
  while ((await queue.getActiveCount()) === 0 || (await queue.getWaitingCount()) > 0) await pause(20);
  await lost.close(true);
  startQueueWorker(t, await connect(t, redis.url), { leaseMs: 200 });
  t.like((await swept).summary.testcases[0], { runs: 3, held: 3 });
});

withRedis('a queue worker whose processes cannot start fails, and the sweep waits for others', async (t) => {
  const redis = await redisFor(t);
  const broker = await connect(t, redis.url);
  const stopper = new AbortController();
  const script = { exitAtStart: true };
  const swept = sweepScripted([script], {
    to: 5,
    executor: queueExecutor(broker, [script]),
    stop: stopper.signal,
  });
  const { ended } = startQueueWorker(t, await connect(t, redis.url));
  await t.throwsAsync(ended, { message: /workers exit before they are ready: the worker died of status 9/ });
  stopper.abort();
  t.is((await swept).summary.left, 5);
});

withRedis('a seed with which every worker is lost counts as crashed', async (t) => {
  const redis = await redisFor(t);
  const broker = await connect(t, redis.url);
  const silent = broker.openWorker('sweep-a', () => new Promise(() => {}), {
    concurrency: 100,
    lockDuration: 50,
    skipLockRenewal: true,
    stalledInterval: 50,
    maxStalledCount: 0,
  });
  t.teardown(() => silent.close(true));
  const { summary, results } = await sweepScripted([{}], { to: 3, executor: queueExecutor(broker, [{}]) });
  t.deepEqual(seedsOf(results), upTo(3));
  t.like(summary.testcases[0], { held: 0, crashed: 3 });
  t.is(summary.testcases[0]?.groups[0]?.failure, 'crash: its workers were lost');
});

test('a failed connection to Redis is reported with address and reason', async (t) => {
  const error = await t.throwsAsync(Broker.connect('redis://user:secret@127.0.0.1:1', () => {}));
  t.is(error?.name, 'QueueError');
  t.regex(
    must(error, 'an error').message,
    /^redis:\/\/127\.0\.0\.1:1: cannot connect to Redis, .*ECONNREFUSED/,
  );
});
