/** Which hosts the rounds of a scenario may hit, and with which faults. */

import { majorityOf } from '../../../base/lib/numbers.ts';
import { getLargerQuorum } from '../../../base/model/quorums.ts';
import { findRefusal } from '../../../scenario/check/fault-refusals.ts';
import { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import { listHosts } from '../../../scenario/faults/expansion/choose-hosts.ts';
import type { SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import { DEFAULT_REPLICAS } from '../../../scenario/file/cluster-fields.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { SwarmRanges } from '../../../scenario/file/swarm-fields.ts';
import { listActions, listMembers } from '../../plan/actions.ts';
import { MIN_FAILOVER_TICKS } from '../../plan/rounds/failover.ts';
import type { RoundCluster } from '../../plan/rounds/limits.ts';
import { drawEntries, numberEntries } from './forms.ts';

/** None of these destroys durable data or moves a clock. */
const DEFAULT_KINDS: readonly SwarmKind[] = ['crash', 'kill', 'pause', 'partition', 'disk'];

export function describeCluster(file: ScenarioFile, swarm: SwarmRanges): RoundCluster {
  const keepsMajority = swarm.majority && file.fieldsInFile.includes('swarm.majority');
  const { targets, servers, victims } = sortHosts(file);
  const plans = file.system?.hosts ?? [];
  const actions = listActions(plans).filter(({ name }) => swarm.actions?.includes(name) ?? true);
  const groups = victims
    .map((hosts) => ({
      hosts,
      members: listMembers(plans, hosts),
      minority: Math.min((listMembers(plans, hosts).length - 1) >> 1, countSpareReplicas(file)),
    }))
    .filter(({ minority }) => minority >= (keepsMajority ? 1 : 0));
  const canHitLeader = targets.length > 1 && targets.every((host) => groups[0]?.hosts.includes(host));
  const exposed = victims.flat().sort((a, b) => a - b);
  const settings = { runsServices: file.services !== undefined, latency: swarm.latency };
  return { targets, servers, exposed, groups, canHitLeader, keepsMajority, actions, ...settings };
}

/** Returns the allowed kinds of faults that can affect the hosts of this scenario. */
export function listRoundKinds(
  file: ScenarioFile,
  swarm: SwarmRanges,
  cluster: RoundCluster,
): readonly SwarmKind[] {
  const kinds = file.fieldsInFile.includes('swarm.faults') ? swarm.faults : DEFAULT_KINDS;
  const random = new SwarmRandom(0);
  return kinds.filter((kind) =>
    cluster.groups.some((group) => {
      const hosts = random
        .shuffle('hosts', group.hosts)
        .slice(0, kind === 'partition' ? 1 : majorityOf(group.hosts.length));
      const fault = { kind, hosts, form: 'plain', at: 1, until: MIN_FAILOVER_TICKS, number: 0 } as const;
      const entries = numberEntries(drawEntries(fault, { ...cluster, kinds }, random), 0);
      return entries.length > 0 && entries.every((entry) => findRefusal(file, entry) === undefined);
    }),
  );
}

/** Whether a run has to measure the failover time first. The built-in store has no leader to replace. */
export function needsFailover(file: ScenarioFile): boolean {
  const { swarm, services, protocol } = file;
  if (swarm?.rounds === undefined || swarm.failover !== undefined) return false;
  return (
    (services !== undefined || typeof protocol === 'string') &&
    describeCluster(file, swarm).servers.length > 1
  );
}

function sortHosts(
  file: ScenarioFile,
): Pick<RoundCluster, 'targets' | 'servers'> & { readonly victims: readonly (readonly number[])[] } {
  const { services, targetServices: targetNames = [] } = file;
  if (services === undefined) {
    const hosts = listHosts({ hostCount: file.cluster.nodes });
    return { targets: hosts, servers: hosts, victims: [hosts] };
  }
  const plans = file.system?.hosts ?? [];
  const findHosts = (names: readonly string[]): readonly number[] =>
    plans.flatMap(({ number, process }) => (process && names.includes(process.service) ? [number] : []));
  const names = Object.keys(services);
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
  return Math.max(0, replicas - getLargerQuorum({ quorum: majorityOf(replicas), ...settings }));
}
