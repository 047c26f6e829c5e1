import { hashText } from '../../base/lib/hash.ts';
import { rotate } from '../../base/lib/order.ts';
import type { WorkloadPlan } from '../workloads/workload-plan.ts';

/**
 * Returns the host that a client must contact, in every kind of workload, or undefined if any running host will do.
 * Except with `running`, that host may be down: the failure of one host moves no client.
 * @param hosts all hosts that clients may contact
 */
export function findFixedHost(
  { coordinator }: WorkloadPlan,
  hosts: readonly number[],
  world: { listRunningHosts(): readonly number[] },
  client: number,
  key = '',
): number | undefined {
  if (coordinator === 'any') return undefined;
  if (coordinator === 'running') return rotate(world.listRunningHosts(), client - 1)[0];
  // `>>> 0` makes the hash unsigned.
  return hosts[(coordinator === 'one' ? client - 1 : hashText(key, 0) >>> 0) % hosts.length];
}
