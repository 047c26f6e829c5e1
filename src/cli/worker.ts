import { once } from 'node:events';
import { json } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import { must } from '../base/lib/assert.ts';
import { EXIT } from '../base/os/exit-status.ts';
import { badUsage } from '../base/os/user-error.ts';
import { takeCodeNews } from '../runner/search/pool/code-facts.ts';
import { ONE_TASK_VARIABLE, serveTasks, type TaskHandler } from '../runner/search/pool/serve-tasks.ts';
import type { SweepJob } from '../runner/search/sweep/batch-feeder.ts';
import { createBatchRunner } from '../runner/search/sweep/run-batch.ts';
import { createSeedRunner } from '../runner/search/sweep/seed-runner.ts';
import { runShrinkTask, type ShrinkTask } from '../runner/search/sweep/shrink-seed.ts';
import { openLoader, type Product, type WorkerState } from './product.ts';

type Job = { readonly search: string };
type Jobs = NonNullable<Product['jobs']>;

const JOBS: Jobs = {
  sweep: async (job: SweepJob, { loader, measured }) => {
    const testcases = job.testcases.map((text) => measured.get(text.file) ?? loader.prepareTestcase(text));
    return createBatchRunner(createSeedRunner(testcases, job));
  },
  shrink: async (_, { loader }) => ({
    run: (task: ShrinkTask) => runShrinkTask(task, loader.prepareTestcase),
  }),
};

/** Main function of a process spawned by a search or by `worker`: serves requests until its parent is gone. */
export async function runSweepWorker(products: readonly Product[]): Promise<never> {
  const state: WorkerState = { loader: await openLoader(products), measured: new Map() };
  const jobs: Jobs = Object.assign({}, JOBS, ...products.map((product) => product.jobs));
  const prepare = (job: Job): Promise<TaskHandler> =>
    must(jobs[job.search], 'a job', job.search)(job as never, state);
  if (process.env[ONE_TASK_VARIABLE] !== undefined) return printOneTask(prepare);
  if (process.send === undefined)
    throw badUsage('sweep-worker is internal; the commands sweep and worker start it');
  exitWithParent();
  // Ctrl-C and `timeout` signal the whole process group, but the parent decides when workers stop.
  process.on('SIGINT', () => {}).on('SIGTERM', () => {});
  serveTasks(prepare);
  await once(process, 'disconnect');
  process.exit(EXIT.ok);
}

async function printOneTask(prepare: (job: Job) => Promise<TaskHandler>): Promise<never> {
  const [job, task] = (await json(process.stdin)) as [Job, unknown];
  const result = await (await prepare(job)).run(task);
  await new Promise((resolve) =>
    process.stdout.write(JSON.stringify({ result, code: takeCodeNews() }), resolve),
  );
  process.exit(EXIT.ok);
}

/**
 * Kills this process when its stdin closes, which happens no matter how the parent exits. The watch runs on a
 * separate thread, because a hung run would block the main one.
 */
function exitWithParent(): void {
  const watchdogSource = `
    const { Socket } = require('node:net');
    const end = () => process.kill(process.pid, 'SIGKILL');
    const standardInput = 0;
    new Socket({ fd: standardInput }).on('error', end).on('close', end).resume();`;
  // An empty environment keeps a test runner's NODE_OPTIONS from preloading modules in the thread.
  new Worker(watchdogSource, { eval: true, env: {} }).unref();
}
