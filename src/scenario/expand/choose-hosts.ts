/** Resolves how a fault names its hosts, such as `all` or `{ random: 2 }`, to their numbers. */
import type { Key } from '../../core/ids.ts';
import { Dice, openStream } from '../../lib/random.ts';
import type { AnyHosts, FixedHosts } from '../file/hosts.ts';
import type { HostSelector } from '../host-selector.ts';
import type { Expansion } from './expansion.ts';

/** The role of chosen hosts within one fault. Each choice has a random stream of its own. */
type Purpose = 'hosts' | 'from' | 'to' | 'order' | 'second order';

const STREAMS: Readonly<Record<Purpose, string>> = {
  hosts: 'scenario/fault/hosts',
  from: 'scenario/fault/from',
  to: 'scenario/fault/to',
  order: 'scenario/fault/order',
  'second order': 'scenario/fault/second-order',
};

/** All hosts, 1 … N. */
export function listHosts(expansion: Expansion): readonly number[] {
  return Array.from({ length: expansion.nodes }, (_, index) => index + 1);
}

/**
 * The hosts that a file names or chooses. Random ones depend only on the seed and the number of the fault.
 * Ascending, unless the file lists them.
 */
export function chooseHosts(
  hosts: FixedHosts,
  expansion: Expansion,
  actNumber: number,
  purpose: Purpose = 'hosts',
): readonly number[] {
  if (Array.isArray(hosts)) return hosts;
  const allHosts = listHosts(expansion);
  if (hosts === 'all' || !('random' in hosts)) return allHosts;
  return shuffle(allHosts, expansion, actNumber, purpose)
    .slice(0, hosts.random)
    .sort((a, b) => a - b);
}

/** The same as `chooseHosts`, for hosts that are only known during the run. */
export function createSelector(hosts: AnyHosts, expansion: Expansion, actNumber: number): HostSelector {
  if (typeof hosts === 'object' && 'replicas-of' in hosts) {
    return { kind: 'replicas', key: hosts['replicas-of'] as Key, ranks: hosts.ranks };
  }
  if (typeof hosts === 'object' && 'bystander-of' in hosts)
    return { kind: 'bystander', key: hosts['bystander-of'] as Key };
  if (typeof hosts === 'object' && 'chosen-by' in hosts)
    return { kind: 'chosen-by', act: hosts['chosen-by'] };
  return { kind: 'numbers', numbers: chooseHosts(hosts, expansion, actNumber) };
}

/** A random permutation by Fisher and Yates. */
export function shuffle(
  items: readonly number[],
  expansion: Expansion,
  actNumber: number,
  purpose: Purpose,
): readonly number[] {
  const dice = new Dice(openStream(expansion.seed, STREAMS[purpose]), actNumber);
  const shuffled = [...items];
  for (let lastIndex = shuffled.length - 1; lastIndex > 0; lastIndex -= 1) {
    const chosenIndex = dice.below(lastIndex + 1);
    const [a, b] = [shuffled[lastIndex], shuffled[chosenIndex]];
    if (a === undefined || b === undefined) continue;
    shuffled[lastIndex] = b;
    shuffled[chosenIndex] = a;
  }
  return shuffled;
}
