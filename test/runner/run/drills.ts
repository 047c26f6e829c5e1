import { ticks } from '../../../src/base/model/time.ts';
import { CHECKER_NAMES, type CheckerName, type Expectation } from '../../../src/scenario/expectation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { Act, Action } from '../../../src/sim/acts/act.ts';
import type { WorkloadPlan } from '../../../src/sim/workloads/workload-plan.ts';

/** Changes to the default scenario. */
export interface ScenarioOptions {
  readonly seed?: number;
  readonly hosts?: number;
  readonly workload?: Partial<WorkloadPlan>;
  readonly actions?: readonly (Action & { readonly at: number })[];
  readonly heal?: number;
  readonly end?: number;
  readonly expectations?: readonly Expectation[];
  readonly settings?: Scenario['settings'];
  readonly latency?: Scenario['network']['latency'];
}

const WORKLOAD: WorkloadPlan = {
  kind: 'registers',
  clients: 3,
  keys: 4,
  operations: 150,
  reads: { numerator: 1, denominator: 2 },
  startTick: 300,
  loop: { kind: 'closed', thinkTicks: 20 },
  timeoutTicks: 400,
  retries: 2,
  coordinator: 'any',
  singleWriter: false,
};

/** Creates a scenario of the profile `drill`, by default with five hosts and a small workload. */
export function createScenario(options: ScenarioOptions = {}): Scenario {
  const { hosts = 5, heal, end = 8000, actions = [] } = options;
  const healing: readonly (Action & { at: number })[] =
    heal === undefined ? [] : [{ kind: 'heal', at: heal }];
  const acts = [...actions, ...healing]
    .sort((a, b) => a.at - b.at)
    .map((action, number): Act => ({ ...action, number }));
  return {
    title: 'a drill',
    why: '',
    source: '',
    grading: undefined,
    seed: options.seed ?? 1,
    profile: 'drill',
    settings: { evictAfterTicks: ticks(600), ...options.settings },
    hosts: Array.from({ length: hosts }, (_, i) => ({ number: i + 1, startTick: 0, introducer: i === 0 })),
    network: { latency: options.latency ?? { kind: 'uniform', min: 1, max: 9 } },
    workload: { ...WORKLOAD, ...options.workload },
    acts,
    heal: heal === undefined ? undefined : { at: heal, convergeTicks: end - heal },
    endTick: end,
    expectations: options.expectations ?? [],
    remarks: [],
  };
}

/** Expects that these checkers hold; by default all. */
export function expectToHold(...checkers: readonly CheckerName[]): readonly Expectation[] {
  return (checkers.length === 0 ? CHECKER_NAMES : checkers).map((checker) => ({ checker, wanted: 'holds' }));
}
