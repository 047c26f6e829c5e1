/** Which hosts the rounds of a scenario may hit. */

import { majorityOf } from '../../../base/lib/numbers.ts';
import { listActions, listMembers } from '../actions.ts';
import { listHosts } from '../expand/choose-hosts.ts';
import { planServices } from '../expand/services.ts';
import { listTargets } from '../expand/workload-hosts.ts';
import { DEFAULT_REPLICAS } from '../file/cluster-fields.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { SwarmRanges } from '../file/swarm-fields.ts';
import type { RoundCluster } from './limits.ts';

export function describeCluster(file: ScenarioFile, swarm: SwarmRanges): RoundCluster {
  const keepsMajority = swarm.majority && file.fieldsInFile.includes('swarm.majority');
  const { targets, servers, victims } = sortHosts(file);
  const plans = planServices(file);
  const actions = listActions(plans).filter(({ name }) => swarm.actions?.includes(name) ?? true);
  const groups = victims
    .map((hosts) => ({
      hosts,
      minority: Math.min((listMembers(plans, hosts).length - 1) >> 1, countSpareReplicas(file)),
    }))
    .filter(({ minority }) => minority >= (keepsMajority ? 1 : 0));
  const canHitLeader = targets.length > 1 && targets.every((host) => groups[0]?.hosts.includes(host));
  const exposed = victims.flat().sort((a, b) => a - b);
  return { targets, servers, exposed, groups, canHitLeader, keepsMajority, actions };
}

function sortHosts(
  file: ScenarioFile,
): Pick<RoundCluster, 'targets' | 'servers'> & { readonly victims: readonly (readonly number[])[] } {
  const { services } = file;
  if (services === undefined) {
    const hosts = listHosts({ hostCount: file.cluster.nodes });
    return { targets: hosts, servers: hosts, victims: [hosts] };
  }
  const plans = planServices({ services });
  const findHosts = (names: readonly string[]): readonly number[] =>
    plans.flatMap(({ number, process }) => (process && names.includes(process.service) ? [number] : []));
  const names = Object.keys(services);
  const targetNames = listTargets(file, file.workload ?? {});
  const others = names.filter((name) => !targetNames.includes(name));
  // Services of one host each, such as node1, node2 and node3, count as one cluster.
  const singles = others.filter((name) => findHosts([name]).length === 1);
  const clusters = others.filter((name) => !singles.includes(name)).map((name) => [name]);
  return {
    targets: findHosts(targetNames),
    servers: findHosts(names),
    victims: [targetNames, singles, ...clusters].map((group) =>
      findHosts(group).filter((host) => !plans[host - 1]?.process?.spared),
    ),
  };
}

/** In the built-in store, each key must keep a quorum of its replicas. */
function countSpareReplicas({ services, protocol, settings, cluster }: ScenarioFile): number {
  if ((services ?? protocol) !== undefined) return Infinity;
  const replicas = Math.min(cluster.nodes, settings.replicas ?? cluster.replicas ?? DEFAULT_REPLICAS);
  return Math.max(0, replicas - (settings.quorum ?? majorityOf(replicas)));
}
