import { HEAL_ACT_NUMBER } from '../../../scenario/expand/acts.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { needsFailover } from '../../nemesis/plan/cluster.ts';
import type { Baseline } from '../../plan/baseline.ts';

/** An operation may take so many times as long as in the baseline. */
const TIMEOUT_FACTOR = 3;

/** What a run without faults must find out before a scenario can be built. */
export interface BaselineNeeds {
  readonly norm: boolean;
  readonly failover: boolean;
  readonly timeout: boolean;
}

export function testsCluster({ services, recovery, swarm }: ScenarioFile): boolean {
  return services !== undefined && (recovery ?? swarm?.rounds) !== undefined;
}

export function findBaselineNeeds(file: ScenarioFile): BaselineNeeds | undefined {
  const { baseline = true } = file;
  const [norm, failover] = [baseline === true && testsCluster(file), needsFailover(file)];
  return norm || failover
    ? { norm, failover, timeout: norm && file.workload?.timeout === undefined }
    : undefined;
}

export function lengthenTimeout(defaultTicks: number, { operationTicks = 0 }: Baseline = {}): number {
  return Math.max(defaultTicks, TIMEOUT_FACTOR * operationTicks);
}

/** The load of a run that only shows an obstacle in its logs. */
const BLOCKED_LOAD_TICKS = 1000;

export function withBaseline(scenario: Scenario, baseline: Baseline): Scenario {
  if (baseline.obstacle === undefined) return { ...scenario, baseline };
  const at = (scenario.workload?.startTick ?? 0) + BLOCKED_LOAD_TICKS;
  const acts = [{ kind: 'heal', at, number: HEAL_ACT_NUMBER } as const];
  return { ...scenario, baseline, acts, heal: { at, convergeTicks: 1 }, endTick: at + 1, recoveryTicks: 1 };
}
