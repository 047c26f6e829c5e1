import { Budget } from '../../base/os/budget.ts';
import { err } from '../../cli/output.ts';
import type { SearchFlags } from '../../cli/search-console.ts';
import { formatWorkerCommand } from '../../cli/sweep/flags.ts';
import { checkQueueUrl, connectToRedis, printQueueNote, toRedisUserError } from '../../cli/sweep/redis.ts';
import type { SearchSettings } from '../../runner/drive/settings.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { measuresCoverage } from '../../runner/search/pool/code-facts.ts';
import { hashProject, toProjectPath } from '../../runner/search/queue/queued-testcases.ts';
import { createSearchId, type QueuedTaskSearch } from '../../runner/search/queue/registry.ts';
import { RemoteWorkers } from '../../runner/search/queue/remote-workers.ts';
import { identifyBuild } from '../../runner/search/sweep/build.ts';
import type { SearchName } from '../workers/task-workers.ts';

/** Runs `race`, `explore` or `grade` on the workers of `--queue`, if that is given. */
export async function withQueue<Result>(
  { queue }: SearchFlags,
  {
    search,
    testcase,
    seed,
  }: { readonly search: SearchName; readonly testcase: Testcase; readonly seed: number },
  settings: SearchSettings,
  run: (settings: SearchSettings) => Promise<Result>,
): Promise<Result> {
  if (queue === undefined) return run(settings);
  const file = toProjectPath(testcase.file);
  const broker = await connectToRedis(checkQueueUrl(queue));
  const queued: QueuedTaskSearch = {
    kind: 'tasks',
    id: createSearchId(search),
    name: file,
    since: Date.now(),
    job: { search, file, seed },
    measuresCoverage: measuresCoverage(),
    hashes: hashProject(testcase),
    build: identifyBuild([testcase.build(seed)]),
  };
  const budget = new Budget(settings.timeLimitMs, settings.signal);
  const workers = new RemoteWorkers(broker, queued, budget, printQueueNote);
  err.line(`on each machine, in its copy of this folder: ${formatWorkerCommand({ queueUrl: queue })}`);
  try {
    const executors = await workers.gather();
    return await run({ ...settings, executors, timeLimitMs: budget.leftMs });
  } catch (error) {
    throw toRedisUserError(error);
  } finally {
    await workers.close();
    broker.close();
  }
}
