/** Checks the rings and the places of the keys at the end of a run in which no node restarts. */

import { joinWithAnd } from '../../base/lib/words.ts';
import type { Placement } from '../checks/placement.ts';
import type { Settings } from '../node/settings.ts';
import { isLost, type KeyFate } from './key-watch.ts';
import type { MemberWatch } from './member-watch.ts';
import type { StateViolation } from './run-facts.ts';
import { isSameList, type Survey } from './survey.ts';

/** Returns a generous bound on the time that stabilization needs on a network without faults. */
export function getSettleTicks(settings: Settings, keyCount: number): number {
  const { replicas, stabilizeStaggerTicks, stabilizeDelayTicks, offerRetryTicks, offersAtOnce } = settings;
  const windowTicks = 4 * (stabilizeDelayTicks + offerRetryTicks + 2);
  return (replicas + 1) * stabilizeStaggerTicks + Math.ceil(keyCount / offersAtOnce) * windowTicks;
}

/** Whether all running nodes have one ring, which consists of exactly them. */
export function isRingComplete({ rings }: Survey): boolean {
  return rings.length === 1 && rings.every(({ members, nodes }) => isSameList(members, nodes));
}

/** Unless the nodes agree on the ring by consensus, each node's ring has itself and the members that it has logged. */
export function findWrongRing(
  { rings }: Survey,
  watch: MemberWatch,
  hostCount: number,
): StateViolation | undefined {
  for (const ring of rings) {
    const members = new Set(ring.members);
    for (let member = 1; member <= hostCount; member += 1) {
      const isInRing = members.has(member);
      const node = ring.nodes.find((id) => isInRing !== (id === member || watch.lists(id, member)));
      if (node === undefined) continue;
      const why = isInRing
        ? `node ${node} has node ${member} in its ring, although its log says that this is no member`
        : `node ${node} lacks node ${member} in its ring, although its log says that this is a member`;
      return { kind: 'a ring differs from the members', why };
    }
  }
  return undefined;
}

/**
 * Compares the copies of a key in a settled ring with the nodes on which it belongs.
 * @param mayLackCopies whether a replica may have missed a write for good, or may have evicted it
 */
export function findMisplacedKey(
  fate: KeyFate,
  { copies }: Survey,
  placement: Placement,
  mayLackCopies: boolean,
): StateViolation | undefined {
  const { key, currentCopies, outages } = fate;
  const replicas = placement.getReplicas(key);
  const held = copies.get(key) ?? [];
  const report = (kind: string, but: string): StateViolation => ({
    kind,
    key,
    why: `${key} belongs on ${formatNodes(replicas)}, but ${but}`,
  });
  const mistaken = held.find(({ holder }) => !isSameList(holder.getReplicas(key), replicas))?.holder;
  if (mistaken !== undefined)
    return report(
      'the ring chooses the wrong replicas',
      `the ring of node ${mistaken.id} names ${formatNodes(mistaken.getReplicas(key))}`,
    );
  const surplus = held.find(({ holder }) => !replicas.includes(holder.id))?.holder;
  if (surplus !== undefined) return report('a key is kept on the wrong node', `node ${surplus.id} holds it`);
  if (mayLackCopies) return undefined;
  if (currentCopies.length === 0)
    return isLost(fate) && outages.length === 0
      ? report('a write is lost without a crash', 'no node holds its last acknowledged write')
      : undefined;
  const lacking = replicas.find((node) => !currentCopies.some(({ holder }) => holder.id === node));
  if (lacking === undefined) return undefined;
  const state = held.some(({ holder }) => holder.id === lacking) ? 'an older version' : 'no copy';
  const since =
    outages.length === 0 ? '' : ` long after the crash of ${formatNodes(outages.map(({ node }) => node))}`;
  return report('a replica lacks its copy', `node ${lacking} has ${state}${since}`);
}

export function formatNodes(nodes: readonly number[]): string {
  if (nodes.length === 0) return 'no node';
  return `${nodes.length === 1 ? 'node' : 'nodes'} ${joinWithAnd(nodes.map(String))}`;
}
