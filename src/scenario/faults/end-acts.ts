/**
 * Pairs the act (scheduled step) that starts a fault with the act that ends it, such as a crash with its
 * restart. Shrinking and formatting treat such a pair as a unit.
 */
import type { Act, Action } from '../act.ts';
import type { HostSelector } from '../host-selector.ts';
import type { HostAction } from './host-faults.ts';
import { getHostFault, HOST_FAULTS } from './host-faults.ts';

/** Returns whether `end` ends the fault that `begin` started. */
export function isEndOf(end: Act, begin: Act): boolean {
  switch (begin.kind) {
    case 'install-fault':
    case 'isolate':
      return end.kind === 'remove-fault' && end.fault === begin.fault;
    case 'set-loss':
      return begin.loss.numerator > 0 && end.kind === 'set-loss' && end.loss.numerator === 0;
    case 'remove-fault':
    case 'steer':
    case 'heal':
    case 'request':
    case 'call':
      return false;
    default:
      return isEndAction(end, begin) && hasSameHosts(end.hosts, begin);
  }
}

/** Returns whether an act is of a kind that ends a fault, such as `resume` or `remove-fault`. */
export function isEndAct(act: Action): boolean {
  if (act.kind === 'set-loss') return act.loss.numerator === 0;
  return act.kind === 'remove-fault' || Object.values(HOST_FAULTS).some((fault) => isEndAction(act, fault));
}

/**
 * Returns whether `end` ends host faults of the given kind. If the ending act has a different kind, its
 * fields do not matter: any restart ends a crash. If it has the same kind, its fields must match: only `slow`
 * by 0 ends `slow`.
 */
function isEndAction(
  end: Action,
  { kind }: Pick<HostAction, 'kind'>,
): end is Extract<Action, { readonly kind: HostAction['kind'] }> {
  const endAction = getHostFault({ kind }).endAction?.();
  if (endAction === undefined || end.kind !== endAction.kind) return false;
  if (end.kind !== kind) return true;
  // Overwriting with the fields of `endAction` changes nothing if they already match.
  return JSON.stringify({ ...end, ...endAction }) === JSON.stringify(end);
}

function hasSameHosts(
  hosts: HostSelector,
  begin: { readonly number: number; readonly hosts: HostSelector },
): boolean {
  if (hosts.kind === 'chosen-by') return hosts.act === begin.number;
  return JSON.stringify(hosts) === JSON.stringify(begin.hosts);
}
