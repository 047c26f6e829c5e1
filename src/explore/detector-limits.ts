/**
 * The bounds that checkers put on a failure detector: how long it may take, and which faults excuse a false
 * positive.
 */

import type { LinkFaultInterval } from '../check/trace/fault-timeline.ts';
import { maxRemovalTicks } from '../core/membership/swim/suspicion-ticks.ts';
import { resolveSettings } from '../core/profiles.ts';
import type { LinkFault } from '../scenario/faults/link-faults.ts';
import { getLinkFault, getLinks } from '../scenario/faults/link-faults.ts';
import type { LinkSet } from '../scenario/faults/links/link-rule.ts';
import { separates } from '../scenario/faults/links/partition.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { hostNumber } from '../sim/identity.ts';

/** Maximum number of nodes in a small group. */
const SMALL_GROUP = 25;
/** Rounds of gossip until a heartbeat has spread in a small group. Larger groups need one more for each doubling. */
const ROUNDS = 5;

/**
 * Time from the last heartbeat of a node until all others must have removed it.
 *
 * - Failure detectors with heartbeats need `removeAfterTicks`, and the rounds in which the last heartbeat still spread. In
 *   the profile `classic` these are the 25 ticks of the course.
 * - With SWIM, the node must be probed and suspected, and have time to refute that. Then the rumour must reach all nodes.
 */
export function removalTicks(scenario: Scenario): number {
  const settings = resolveSettings(scenario);
  const { removeAfterTicks, gossipIntervalTicks } = settings;
  const size = scenario.hosts.length;
  if (settings.detector === 'swim') return maxRemovalTicks(settings, size, canAllConfirmFailure(scenario));
  let rounds = ROUNDS;
  if (size > SMALL_GROUP) for (let reached = 1; reached < size; reached *= 2) rounds += 1;
  return removeAfterTicks + rounds * gossipIntervalTicks;
}

/** Whether all other nodes can confirm a failure: only one host ever fails, and packets arrive in time. */
function canAllConfirmFailure(scenario: Scenario): boolean {
  const { latency } = scenario.network;
  if (latency.kind !== 'uniform' || latency.max >= resolveSettings(scenario).probeTimeoutTicks) return false;
  const victims = new Set<number>();
  for (const act of scenario.acts) {
    if (act.kind === 'request' || act.kind === 'heal' || act.kind === 'restart') continue;
    if (act.kind !== 'crash' || act.hosts.kind !== 'numbers') return false;
    for (const host of act.hosts.numbers) victims.add(host);
  }
  return victims.size <= 1;
}

/**
 * Returns a function that decides whether a network fault may hold back the heartbeats of a member from an observer.
 * If so, the observer is not blamed for removing the member.
 *
 * - A partition does if it cuts the link between the two, one way or both.
 * - Any other fault does if it affects packets from the member or to the observer, since gossip takes many paths.
 * - Delays only count if they are as long as the silence before suspicion, or as the timeout of a probe.
 */
export function createLinkExcuse(
  scenario: Scenario,
): (fault: LinkFaultInterval, observer: number, member: number) => boolean {
  const faults = new Map<string, LinkFault>();
  const faultId = (fault: number, tick: number) => `${fault} ${tick}`;
  for (const act of scenario.acts)
    if (act.kind === 'install-fault') faults.set(faultId(act.fault, act.at), act.linkFault);
  const { detector, suspectAfterTicks, probeTimeoutTicks } = resolveSettings(scenario);
  const minSilenceTicks = detector === 'swim' ? probeTimeoutTicks : suspectAfterTicks;
  const hosts = scenario.hosts.length;
  return ({ fault, from, groups }, observer, member) => {
    const sender = hostNumber(member, hosts);
    const receiver = hostNumber(observer, hosts);
    if (groups !== undefined) return separates({ groups, oneWay: false }, sender, receiver);
    const linkFault = faults.get(faultId(fault, from));
    // The only traced fault that is missing from the scenario is packet loss on all links.
    return linkFault === undefined || mayDelayHeartbeats(linkFault, sender, receiver, minSilenceTicks);
  };
}

function mayDelayHeartbeats(fault: LinkFault, from: number, to: number, minSilenceTicks: number): boolean {
  if (!getLinkFault(fault).canDelayHeartbeats(fault, minSilenceTicks)) return false;
  return fault.kind === 'partition'
    ? separates({ ...fault, oneWay: false }, from, to)
    : affectsLink(getLinks(fault), from, to);
}

/** Whether the fault affects links from the one node, or to the other. */
function affectsLink({ from, to }: LinkSet, member: number, observer: number): boolean {
  return (from?.includes(member) ?? true) || (to?.includes(observer) ?? true);
}
