/** What a worker process does for the tester. */

import { must } from '../../base/lib/assert.ts';
import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { WorkerState } from '../../cli/product.ts';
import type { Testcase, TestcaseText } from '../../runner/open/testcase.ts';
import type { BaselineJob } from '../../runner/search/pool/measure-baselines.ts';
import type { TaskHandler } from '../../runner/search/pool/serve-tasks.ts';
import { withoutSnapshots } from '../../systems/process/snapshot-switch.ts';
import { createExploreExecutor } from '../explore/explore-tasks.ts';
import { createGradeExecutor } from '../grade/grade-tasks.ts';
import { playSavedRun, type SavedRunTask } from '../grade/saved-runs.ts';
import { loadStore } from '../grade/stores.ts';
import { createLocalExecutor } from '../race/executors.ts';
import type { TrialJob } from '../workers/task-workers.ts';

const EXECUTORS = { race: createLocalExecutor, explore: createExploreExecutor, grade: createGradeExecutor };

export function prepareJob(job: BaselineJob | TrialJob, { loader, measured }: WorkerState): TaskHandler {
  if (job.search === 'baseline')
    return {
      run: (task: TestcaseText | SavedRunTask) => {
        if ('finding' in task) return runInMacrotask(() => playSavedRun(task));
        const testcase = loader.prepareTestcase(task);
        measured.set(task.file, testcase);
        const measure = must(testcase.measureHere, 'a cluster');
        return runInMacrotask(() => (job.isAlone ? withoutSnapshots(measure) : measure(job.outFolder)));
      },
    };
  const load = (file: string): Testcase =>
    job.search === 'grade' ? loadStore(file).testcase : loader.loadTestcase(file);
  const testcase =
    'file' in job
      ? load(job.file)
      : { ...(measured.get(job.source.file) ?? loader.prepareTestcase(job.source)), name: job.name };
  return EXECUTORS[job.search](testcase, job.seed);
}
