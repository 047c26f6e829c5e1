import type { Scenario } from '../../scenario/scenario.ts';

/** Whether the hosts run the user's services, such as web servers. */
export function runsServices({ hosts }: Scenario): boolean {
  return hosts[0]?.process !== undefined;
}
