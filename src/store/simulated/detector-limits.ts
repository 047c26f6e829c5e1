/**
 * Derives from a scenario the limits that the failure detector checkers enforce: how long detection may take,
 * and which network faults excuse a false positive.
 */

import { ceilLog2 } from '../../base/lib/binary-logarithm.ts';
import type { LinkFaultInterval } from '../../check/trace/fault-timeline.ts';
import { getLinkFault } from '../../scenario/faults/link-faults.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { cutsLink, getLinks, type LinkFault } from '../../sim/acts/link-fault.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { maxRemovalTicks, suspicionTicks } from '../node/membership/swim/suspicion-ticks.ts';
import { resolveSettings } from '../node/profiles.ts';

const MAX_SMALL_CLUSTER_SIZE = 25;
/** Gossip rounds in which a heartbeat reaches all of a small cluster. Larger ones get log2(size) more. */
const BASE_GOSSIP_ROUNDS = 5;

/**
 * Returns the maximum time between a node's last heartbeat and its removal by all other nodes.
 *
 * - A heartbeat detector needs `removeAfterTicks`, plus the gossip rounds in which the last heartbeat is still
 *   spreading. In the `classic` profile, this adds up to 25 ticks.
 * - With SWIM, the node must be probed and suspected, and get time to refute the suspicion. Then the news must reach
 *   all nodes.
 */
export function getRemovalDeadlineTicks(scenario: Scenario): number {
  const settings = resolveSettings(scenario);
  const { removeAfterTicks, gossipIntervalTicks } = settings;
  const clusterSize = scenario.hosts.length;
  if (settings.detector === 'swim')
    return maxRemovalTicks(settings, clusterSize, canAllConfirmFailure(scenario));
  const extraRounds = clusterSize > MAX_SMALL_CLUSTER_SIZE ? ceilLog2(clusterSize) : 0;
  return removeAfterTicks + (BASE_GOSSIP_ROUNDS + extraRounds) * gossipIntervalTicks;
}

/** Returns the shortest and the longest time for which a member has been silent when it is removed. */
export function listSilenceTicks(scenario: Scenario): readonly number[] {
  const settings = resolveSettings(scenario);
  if (settings.detector !== 'swim') return [settings.removeAfterTicks, getRemovalDeadlineTicks(scenario)];
  return [settings.suspicionConfirmations, 0].map(
    (confirmations) =>
      settings.probeIntervalTicks +
      suspicionTicks(settings, Math.max(2, scenario.hosts.length), confirmations),
  );
}

/** Whether all other nodes can confirm a failure: only one host ever fails, and packets arrive in time. */
function canAllConfirmFailure(scenario: Scenario): boolean {
  const { latency } = scenario.network;
  if (latency.kind !== 'uniform' || latency.max >= resolveSettings(scenario).probeTimeoutTicks) return false;
  const crashedHosts = new Set<number>();
  for (const act of scenario.acts) {
    if (act.kind === 'request' || act.kind === 'heal' || act.kind === 'restart') continue;
    if (act.kind !== 'crash' || act.hosts.kind !== 'numbers') return false;
    for (const host of act.hosts.numbers) crashedHosts.add(host);
  }
  return crashedHosts.size <= 1;
}

/**
 * Returns a predicate that tells whether a network fault could keep a member's heartbeats from reaching an observer.
 * If so, the observer is not blamed for removing the member.
 *
 * - A partition counts if it cuts the link between the two nodes in either direction.
 * - Any other fault counts if it affects packets from the member or to the observer, since gossip takes many paths.
 * - A delay only counts if it is at least as long as the suspicion timeout (for SWIM, the probe timeout).
 */
export function createFaultExcusePredicate(
  scenario: Scenario,
): (fault: LinkFaultInterval, observer: number, member: number) => boolean {
  const faultByKey = new Map<string, LinkFault>();
  const createKey = (faultId: number, installTick: number) => `${faultId} ${installTick}`;
  for (const act of scenario.acts)
    if (act.kind === 'install-fault') faultByKey.set(createKey(act.fault, act.at), act.linkFault);
  const { detector, suspectAfterTicks, probeTimeoutTicks } = resolveSettings(scenario);
  const minSilenceTicks = detector === 'swim' ? probeTimeoutTicks : suspectAfterTicks;
  const hostCount = scenario.hosts.length;
  return ({ fault: faultId, from: installTick, groups }, observer, member) => {
    const memberHost = hostNumber(member, hostCount);
    const observerHost = hostNumber(observer, hostCount);
    // Only the trace of a partition has `groups`.
    if (groups !== undefined) return cutsLink({ groups, oneWay: false }, memberHost, observerHost);
    const fault = faultByKey.get(createKey(faultId, installTick));
    // Packet loss on all links is traced as a fault, but is no `install-fault` act.
    if (fault === undefined) return true;
    if (!getLinkFault(fault).canDelayHeartbeats(fault, minSilenceTicks)) return false;
    if (fault.kind === 'partition') return cutsLink({ ...fault, oneWay: false }, memberHost, observerHost);
    // A side that is not given stands for all hosts.
    const { from: senders, to: receivers } = getLinks(fault);
    return (senders?.includes(memberHost) ?? true) || (receivers?.includes(observerHost) ?? true);
  };
}
