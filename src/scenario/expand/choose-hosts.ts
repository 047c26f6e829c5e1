/** Resolves the host expressions of a scenario file, such as `all` or `{ random: 2 }`, to host numbers. */
import type { Key } from '../../core/ids.ts';
import { Dice, openStream } from '../../lib/random.ts';
import type { AnyHosts, FixedHosts } from '../file/hosts.ts';
import type { HostSelector } from '../host-selector.ts';
import type { ExpansionContext } from './expansion.ts';

/** What a random choice within a fault is for. Each purpose has its own stream, so the choices are independent. */
type Purpose = 'hosts' | 'from' | 'to' | 'order' | 'second order';

const STREAM_NAMES: Readonly<Record<Purpose, string>> = {
  hosts: 'scenario/fault/hosts',
  from: 'scenario/fault/from',
  to: 'scenario/fault/to',
  order: 'scenario/fault/order',
  'second order': 'scenario/fault/second-order',
};

/** Returns all host numbers, 1 … N. */
export function listHosts(context: ExpansionContext): readonly number[] {
  return Array.from({ length: context.hostCount }, (_, index) => index + 1);
}

/**
 * Resolves hosts that are known before the run. An explicit list keeps its order; other results are
 * ascending. A random choice depends only on the seed, `actNumber` and `purpose`.
 */
export function chooseHosts(
  hosts: FixedHosts,
  context: ExpansionContext,
  actNumber: number,
  purpose: Purpose = 'hosts',
): readonly number[] {
  if (Array.isArray(hosts)) return hosts;
  const allHosts = listHosts(context);
  // The second condition only narrows the type for TypeScript.
  if (hosts === 'all' || !('random' in hosts)) return allHosts;
  return shuffle(allHosts, context, actNumber, purpose)
    .slice(0, hosts.random)
    .sort((a, b) => a - b);
}

/** Like `chooseHosts`, but also accepts hosts that can only be resolved during the run, such as a key's replicas. */
export function createSelector(hosts: AnyHosts, context: ExpansionContext, actNumber: number): HostSelector {
  if (typeof hosts === 'object' && 'replicas-of' in hosts) {
    return { kind: 'replicas', key: hosts['replicas-of'] as Key, ranks: hosts.ranks };
  }
  if (typeof hosts === 'object' && 'bystander-of' in hosts)
    return { kind: 'bystander', key: hosts['bystander-of'] as Key };
  if (typeof hosts === 'object' && 'chosen-by' in hosts)
    return { kind: 'chosen-by', act: hosts['chosen-by'] };
  return { kind: 'numbers', numbers: chooseHosts(hosts, context, actNumber) };
}

/** Returns a shuffled copy of `items` (Fisher-Yates). */
export function shuffle(
  items: readonly number[],
  context: ExpansionContext,
  actNumber: number,
  purpose: Purpose,
): readonly number[] {
  const dice = new Dice(openStream(context.seed, STREAM_NAMES[purpose]), actNumber);
  const shuffled = [...items];
  for (let lastIndex = shuffled.length - 1; lastIndex > 0; lastIndex -= 1) {
    const chosenIndex = dice.below(lastIndex + 1);
    [shuffled[lastIndex], shuffled[chosenIndex]] = [
      shuffled[chosenIndex] as number,
      shuffled[lastIndex] as number,
    ];
  }
  return shuffled;
}
