import type { Scenario } from '../../scenario/scenario.ts';

/** Whether the hosts run programs, or the scenario has another of the tester's fields. */
export function isTested({ system, protocol, recoveryTicks, finding }: Scenario): boolean {
  return (system ?? protocol?.speaks ?? recoveryTicks ?? finding) !== undefined;
}
