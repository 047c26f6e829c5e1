/** Resolves the host expressions of a scenario file, such as `all` or `{ random: 2 }`, to host numbers. */

import { Dice, openStream } from '../../../base/lib/random.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { HostSelector } from '../../../sim/acts/host-selector.ts';
import type { AnyHosts, FixedHosts } from '../../fields/hosts.ts';
import type { ExpansionContext } from './expansion.ts';

/**
 * Names the random stream of a choice, so that the choices of one fault are independent: its hosts, the two
 * sides of its links, and the orders in which it starts and ends on its hosts.
 */
type StreamName = 'hosts' | 'from' | 'to' | 'order' | 'second-order';

/** Returns all host numbers, 1 … N. */
export function listHosts({ hostCount }: Pick<ExpansionContext, 'hostCount'>): readonly number[] {
  return Array.from({ length: hostCount }, (_, index) => index + 1);
}

/**
 * Resolves hosts that are known before the run. An explicit list keeps its order; other results ascend.
 * @param actNumber the ID of the act that the hosts are for; a random choice depends only on it, the seed and
 * `streamName`
 */
export function chooseHosts(
  hosts: FixedHosts,
  context: ExpansionContext,
  actNumber: number,
  streamName: StreamName = 'hosts',
): readonly number[] {
  if (hosts === 'all') return listHosts(context);
  if (!('random' in hosts)) return hosts;
  return shuffle(listHosts(context), context, actNumber, streamName)
    .slice(0, hosts.random)
    .sort((a, b) => a - b);
}

/** Like `chooseHosts`, but also accepts hosts that are only known during the run; see `HostSelector`. */
export function createSelector(hosts: AnyHosts, context: ExpansionContext, actNumber: number): HostSelector {
  if (hosts === 'all') return { kind: 'numbers', numbers: listHosts(context) };
  if (hosts === 'leader') return { kind: 'leader' };
  if ('replicas-of' in hosts)
    return { kind: 'replicas', key: hosts['replicas-of'] as Key, ranks: hosts.ranks };
  if ('bystander-of' in hosts) return { kind: 'bystander', key: hosts['bystander-of'] as Key };
  if ('chosen-by' in hosts) return { kind: 'chosen-by', act: hosts['chosen-by'] };
  return { kind: 'numbers', numbers: chooseHosts(hosts, context, actNumber) };
}

/** Returns a shuffled copy of `items` (Fisher-Yates). */
export function shuffle(
  items: readonly number[],
  context: ExpansionContext,
  actNumber: number,
  streamName: StreamName,
): readonly number[] {
  const dice = new Dice(openStream(context.seed, `scenario/fault/${streamName}`), actNumber);
  const shuffled = [...items];
  for (let lastIndex = shuffled.length - 1; lastIndex > 0; lastIndex -= 1) {
    const chosenIndex = dice.below(lastIndex + 1);
    const chosen = shuffled[chosenIndex] as number;
    shuffled[chosenIndex] = shuffled[lastIndex] as number;
    shuffled[lastIndex] = chosen;
  }
  return shuffled;
}
