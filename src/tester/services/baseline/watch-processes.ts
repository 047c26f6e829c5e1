import type { Processes } from '../../../runner/run/recovery/final-reads.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ServingNode } from '../../../sim/clients/serving-node.ts';
import type { World } from '../../../sim/world/world.ts';
import { KernelNode } from '../hosting/kernel-node.ts';
import { Operator } from '../hosting/operator/operator.ts';

/** Shows the processes of services to the final reads, of a baseline or of a run. */
export function watchProcesses(world: World<ServingNode>, { baseline }: Scenario): Processes {
  return {
    wasKilled: ({ node }) => node instanceof KernelNode && node.wasKilled,
    isSteady: ({ node }) => !(node instanceof KernelNode) || node.isSteady(world.now),
    retryFutileStart: (host) =>
      world.queueRequest(host, (node, now) => node instanceof KernelNode && node.retryFutileStart(now)),
    *recordStates(members, goal) {
      const { operator } = world.hosting;
      if (operator instanceof Operator && !baseline?.stateProblem)
        yield* operator.recordStates(members, goal);
    },
  };
}
