import type { Scenario } from '../../scenario/scenario.ts';
import { groupActs, isHealing } from './act-groups.ts';

/** The size of a scenario, counted in the things that a reader has to understand. */
export interface Size {
  readonly hosts: number;
  /** The number of faults. The act that ends a fault is not counted separately, and neither is the final heal. */
  readonly faults: number;
  /** Number of operations, both of the workload and of requests in the scenario itself. */
  readonly operations: number;
  readonly clients: number;
  readonly ticks: number;
}

export function measureSize(scenario: Scenario): Size {
  const { hosts, workload, acts, endTick } = scenario;
  const requests = acts.filter(({ kind }) => kind === 'request' || kind === 'call').length;
  const groups = groupActs(scenario).filter((group) => !isHealing(group)).length;
  return {
    hosts: hosts.filter(({ service }) => service === undefined).length,
    faults: groups - requests,
    operations: (workload?.operations ?? 0) + requests,
    clients: workload?.clients ?? 0,
    ticks: endTick,
  };
}
