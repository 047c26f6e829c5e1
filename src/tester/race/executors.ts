/** Runs the tasks of a search in this process, which may be a worker. */

import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { dropSnapshots } from '../../runner/run/snapshots.ts';
import type { Executor } from '../../runner/search/pool/serve-tasks.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type Player, SimulatedPlayer } from './play/player.ts';
import { type RaceTask, runTask, type TaskResult } from './tasks.ts';

export type RaceExecutor = Executor<RaceTask, TaskResult>;

export function createLocalExecutor(testcase: Testcase, seed: number): RaceExecutor {
  const scenario = testcase.build(seed);
  return createExecutor(scenario, new SimulatedPlayer(scenario));
}

export function createExecutor(scenario: Scenario, player: Player): RaceExecutor {
  return {
    run: (task) => runInMacrotask(() => runTask(player, task)),
    close: () => dropSnapshots(scenario),
  };
}
