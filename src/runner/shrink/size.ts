import type { Scenario } from '../../scenario/scenario.ts';
import { groupActs, isHealing } from './act-groups.ts';

/** The size of a scenario, as the shrinker reports it before and after. All fields are counts. */
export interface Size {
  /** Without Maelstrom's built-in services. */
  readonly hosts: number;
  /** A fault and its end count as one. The final heal is not counted. */
  readonly faults: number;
  /** Workload operations plus scripted requests. */
  readonly operations: number;
  readonly clients: number;
  readonly ticks: number;
}

export function measureSize(scenario: Scenario): Size {
  const { hosts, workload, acts, endTick } = scenario;
  const requestCount = acts.filter(({ kind }) => kind === 'request' || kind === 'call').length;
  const bursts = acts.filter((act) => act.kind === 'burst');
  const groupCount = groupActs(scenario).filter((group) => !isHealing(group)).length;
  return {
    hosts: hosts.filter(({ service }) => service === undefined).length,
    // Each group is a fault, a burst or a single request.
    faults: groupCount - requestCount - bursts.length,
    operations:
      (workload?.operations ?? 0) + bursts.reduce((sum, { operations }) => sum + operations, requestCount),
    clients: workload?.clients ?? 0,
    ticks: endTick,
  };
}
