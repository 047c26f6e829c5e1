/** Which act ends which fault. Shrinking and formatting treat the two as one. */
import type { Act, Action } from '../act.ts';
import type { HostSelector } from '../host-selector.ts';
import type { HostAction } from './host-faults.ts';
import { getHostFault, HOST_FAULTS } from './host-faults.ts';

/** Whether an act only ends what another one began. */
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

/** Whether an act only ends other faults. */
export function isEndAct(act: Action): boolean {
  if (act.kind === 'set-loss') return act.loss.numerator === 0;
  return act.kind === 'remove-fault' || Object.values(HOST_FAULTS).some((fault) => isEndAction(act, fault));
}

/**
 * An act of another kind ends the fault whatever its fields are: a crashed host restarts, with its disk or
 * without.
 */
function isEndAction(
  end: Action,
  { kind }: Pick<HostAction, 'kind'>,
): end is Extract<Action, { readonly kind: HostAction['kind'] }> {
  const endAction = getHostFault({ kind }).endAction?.();
  if (endAction === undefined || end.kind !== endAction.kind) return false;
  return end.kind !== kind || JSON.stringify({ ...end, ...endAction }) === JSON.stringify(end);
}

function hasSameHosts(
  hosts: HostSelector,
  begin: { readonly number: number; readonly hosts: HostSelector },
): boolean {
  if (hosts.kind === 'chosen-by') return hosts.act === begin.number;
  return JSON.stringify(hosts) === JSON.stringify(begin.hosts);
}
