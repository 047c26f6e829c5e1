/**
 * Pairs the act that starts a fault with the act that ends it, such as a crash with its restart. Shrinking
 * and formatting treat such a pair as a unit. An act is an action with a tick and an ID (`number`).
 */

import type { Act, Action } from './act.ts';
import { END_ACTIONS, type HostAction } from './host-action.ts';
import type { HostSelector } from './host-selector.ts';

const HOST_KINDS = Object.keys(END_ACTIONS) as readonly HostAction['kind'][];

/** Returns whether `endAct` ends the fault that `startAct` started. */
export function endsFaultOf(endAct: Act, startAct: Act): boolean {
  switch (startAct.kind) {
    case 'install-fault':
    case 'isolate':
      return endAct.kind === 'remove-fault' && endAct.fault === startAct.fault;
    case 'set-loss':
      return startAct.loss.numerator > 0 && endAct.kind === 'set-loss' && endAct.loss.numerator === 0;
    case 'remove-fault':
    case 'aim':
    case 'crash-at':
    case 'steer':
    case 'heal':
    case 'request':
    case 'burst':
    case 'call':
      return false;
    default:
      // What remains are the faults of hosts.
      return endsHostFault(endAct, startAct.kind) && hasSameHosts(endAct.hosts, startAct);
  }
}

/** Returns whether an action is of a kind that ends a fault, such as `resume` or `remove-fault`. */
export function isFaultEnding(action: Action): boolean {
  if (action.kind === 'set-loss') return action.loss.numerator === 0;
  return action.kind === 'remove-fault' || HOST_KINDS.some((kind) => endsHostFault(action, kind));
}

/**
 * Returns whether `action` ends host faults of the given kind. If its own kind differs, its fields do not
 * matter: any restart ends a crash. If it has the same kind, they must match: only `slow` by 0 ends `slow`.
 */
function endsHostFault(
  action: Action,
  kind: HostAction['kind'],
): action is Extract<Action, { readonly kind: HostAction['kind'] }> {
  const endAction = END_ACTIONS[kind];
  if (endAction === undefined || action.kind !== endAction.kind) return false;
  if (action.kind !== kind) return true;
  // Overwriting with the fields of `endAction` changes nothing if they already match.
  return JSON.stringify({ ...action, ...endAction }) === JSON.stringify(action);
}

/** Returns whether `hosts` selects what `startAct` selected: by referring to it, or by an equal selector. */
function hasSameHosts(hosts: HostSelector, startAct: Extract<Act, { hosts: HostSelector }>): boolean {
  if (hosts.kind === 'chosen-by') return hosts.act === startAct.number;
  return JSON.stringify(hosts) === JSON.stringify(startAct.hosts);
}
