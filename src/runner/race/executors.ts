/** Where the tasks of a search run: in this process, or in workers. */

import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { ServicesCode } from '../../systems/services/services-code.ts';
import type { Testcase, TestcaseText } from '../open/testcase.ts';
import { listSecrets } from '../recording/services/mask-secrets.ts';
import { dropSnapshots } from '../run/snapshots.ts';
import { SimulatedPlayer } from './play/player.ts';
import { type RaceTask, runTask, type TaskResult } from './tasks.ts';

/** Does one task at a time. */
export interface RaceExecutor {
  run(task: RaceTask): Promise<TaskResult>;
  close(): void;
}

/** What a worker is sent. It replies with a `TaskResult`. */
export interface RaceRequest {
  readonly kind: 'race';
  /** Only in the first request. */
  readonly start?: { readonly source: TestcaseText; readonly seed: number };
  readonly task: RaceTask;
}

export function createLocalExecutor(testcase: Testcase, seed: number): RaceExecutor {
  const scenario = testcase.build(seed);
  const code = scenario.protocol?.program as ServicesCode | undefined;
  const secrets = listSecrets(
    scenario.hosts.flatMap(({ process }) => (process && code ? [code.resolvePlan(process)] : [])),
  );
  const player = new SimulatedPlayer(scenario);
  return {
    run: (task) => runInMacrotask(() => runTask(player, task, secrets)),
    close: () => dropSnapshots(scenario),
  };
}
