import { once } from 'node:events';
import { json } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import { must } from '../base/lib/assert.ts';
import { EXIT } from '../base/os/exit-status.ts';
import { runInMacrotask } from '../base/os/run-in-macrotask.ts';
import { badUsage } from '../base/os/user-error.ts';
import type { Testcase, TestcaseText } from '../runner/open/testcase.ts';
import { takeCodeNews } from '../runner/search/pool/code-facts.ts';
import { serveTasks, type TaskHandler } from '../runner/search/pool/serve-tasks.ts';
import type { SweepJob } from '../runner/search/sweep/batch-feeder.ts';
import { createBatchRunner } from '../runner/search/sweep/run-batch.ts';
import { createSeedRunner } from '../runner/search/sweep/seed-runner.ts';
import { runShrinkTask, type ShrinkTask } from '../runner/search/sweep/shrink-seed.ts';
import { withoutSnapshots } from '../systems/process/snapshot-switch.ts';
import { createExploreExecutor } from '../tester/explore/explore-tasks.ts';
import { createGradeExecutor } from '../tester/grade/grade-tasks.ts';
import { playSavedRun, type SavedRunTask } from '../tester/grade/saved-runs.ts';
import { loadStore } from '../tester/grade/stores.ts';
import { loadTestcase, prepareTestcase } from '../tester/load.ts';
import type { Baseline } from '../tester/plan/baseline.ts';
import { createLocalExecutor } from '../tester/race/executors.ts';
import { MEASURE_VARIABLE } from '../tester/services/load/measured-testcase.ts';
import type { BaselineJob } from '../tester/workers/measure-baselines.ts';
import type { TrialJob } from '../tester/workers/task-workers.ts';

const EXECUTORS = { race: createLocalExecutor, explore: createExploreExecutor, grade: createGradeExecutor };

type Job = BaselineJob | SweepJob | TrialJob | { readonly search: 'shrink' };

/**
 * Main function of a process spawned by a search or by `worker`: serves requests until its parent is gone.
 * @param solutionTasks grades solutions of the course, which is code of the command line
 */
export async function runSweepWorker(solutionTasks: TaskHandler): Promise<never> {
  if (process.env[MEASURE_VARIABLE] !== undefined) return printBaseline();
  if (process.send === undefined)
    throw badUsage('sweep-worker is internal; the commands sweep and worker start it');
  exitWithParent();
  // Ctrl-C and `timeout` signal the whole process group, but the parent decides when workers stop.
  process.on('SIGINT', () => {}).on('SIGTERM', () => {});
  serveTasks<Job | { readonly search: 'solutions' }>((job) =>
    job.search === 'solutions' ? solutionTasks : prepareJob(job),
  );
  await once(process, 'disconnect');
  process.exit(EXIT.ok);
}

/** By file. Snapshots belong to a loaded testcase, so a sweep goes on with those that this process has measured. */
const measured = new Map<string, Testcase>();

function measure(source: TestcaseText, { outFolder }: BaselineJob): Promise<Baseline> {
  const testcase = prepareTestcase(source);
  measured.set(source.file, testcase);
  return runInMacrotask(() => must(testcase.measureHere, 'a cluster')(outFolder));
}

function prepareJob(job: Job): TaskHandler {
  if (job.search === 'baseline')
    return {
      run: (task: TestcaseText | SavedRunTask) =>
        'finding' in task ? runInMacrotask(() => playSavedRun(task)) : measure(task, job),
    };
  if (job.search === 'shrink') return { run: (task: ShrinkTask) => runShrinkTask(task, prepareTestcase) };
  if (job.search === 'sweep') {
    const testcases = job.testcases.map((text) => measured.get(text.file) ?? prepareTestcase(text));
    return createBatchRunner(createSeedRunner(testcases, job));
  }
  const load = (file: string): Testcase =>
    job.search === 'grade' ? loadStore(file).testcase : loadTestcase(file);
  const testcase =
    'file' in job
      ? load(job.file)
      : { ...(measured.get(job.source.file) ?? prepareTestcase(job.source)), name: job.name };
  return EXECUTORS[job.search](testcase, job.seed);
}

async function printBaseline(): Promise<never> {
  const { measureHere } = prepareTestcase((await json(process.stdin)) as TestcaseText);
  const baseline = await runInMacrotask(() => withoutSnapshots(must(measureHere, 'a cluster')));
  await new Promise((resolve) =>
    process.stdout.write(JSON.stringify({ baseline, code: takeCodeNews() }), resolve),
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
