/** Runs the tasks of a search in this process, which may be a worker. */

import { runInMacrotask } from '../../base/os/run-in-macrotask.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { ServicesCode } from '../../systems/services/services-code.ts';
import type { Testcase } from '../open/testcase.ts';
import { listSecrets } from '../recording/services/mask-secrets.ts';
import { dropSnapshots } from '../run/snapshots.ts';
import { type Player, SimulatedPlayer } from './play/player.ts';
import { type RaceTask, runTask, type TaskResult } from './tasks.ts';

/** Does one task at a time. */
export interface RaceExecutor {
  run(task: RaceTask): Promise<TaskResult>;
  close(): void;
}

export function createLocalExecutor(testcase: Testcase, seed: number): RaceExecutor {
  const scenario = testcase.build(seed);
  return createExecutor(scenario, new SimulatedPlayer(scenario));
}

export function listScenarioSecrets({ protocol, hosts }: Scenario): readonly string[] {
  const code = protocol?.program as ServicesCode | undefined;
  return listSecrets(hosts.flatMap(({ process }) => (process && code ? [code.resolvePlan(process)] : [])));
}

export function createExecutor(scenario: Scenario, player: Player): RaceExecutor {
  const secrets = listScenarioSecrets(scenario);
  return {
    run: (task) => runInMacrotask(() => runTask(player, task, secrets)),
    close: () => dropSnapshots(scenario),
  };
}
