import { expectsEqualReplicas } from '../../scenario/expectation.ts';
import { runsBuiltInStore, type Scenario } from '../../scenario/scenario.ts';
import { getLastOperationTick } from '../../sim/clients/clients.ts';
import { resolveSettings } from '../node/profiles.ts';
import { getCycleTicks, isCycleStretched } from '../node/repair/comparison-cycle.ts';

/** Returns a note if a large cluster is expected to converge in less than a cycle of anti-entropy. */
export function listShortConvergence(scenario: Scenario): readonly string[] {
  const { hosts, heal, endTick, expectations } = scenario;
  if (!runsBuiltInStore(scenario) || !expectsEqualReplicas(expectations)) return [];
  const settings = resolveSettings(scenario);
  const cycleTicks = getCycleTicks(settings, hosts.length - 1);
  const quietTicks = endTick - (heal === undefined ? 0 : getLastOperationTick(scenario));
  if (!isCycleStretched(settings, hosts.length - 1) || quietTicks >= cycleTicks) return [];
  return [
    `anti-entropy takes ${cycleTicks} ticks among ${hosts.length} nodes, so replicas may still differ at the end; raise ${heal ? 'converge' : 'end'}, or set antiEntropyIntervalTicks`,
  ];
}
