import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';

export interface Dismiss {
  readonly kind: 'dismiss';
  /** Declares the hosts permanently lost, along with any records that only they stored. */
  readonly lost?: true;
}

/**
 * Defines the `dismiss` entry of a scenario's `faults` list: an operator asks another node to remove a host,
 * typically a dead one, from the ring.
 */
export const dismiss = hostFault({
  kind: 'dismiss',
  helpText: 'an operator removes hosts, typically dead ones, from the ring',
  fields: ({ anyHosts, optional, required, trueOnly }) => ({
    dismiss: required(anyHosts, 'affected hosts'),
    lost: optional(trueOnly, 'do not wait for records that only these hosts stored'),
  }),
  getHosts: (entry) => entry.dismiss,
  createAction: ({ lost }): Dismiss => ({ kind: 'dismiss', ...(lost === true ? { lost } : {}) }),
  formatEntry: ({ lost }, hosts) => ({ dismiss: hosts, ...(lost === true ? { lost } : {}) }),
  apply: (controls, host, { lost }) => controls.dismiss(host, lost === true),
  isAllowedAfterHeal: true,
  affectsDownHosts: true,
  // Torture runs, which use real processes, have no simulated operator to send the request.
  getUnsupportedReason: () => 'operators of real clusters are not played yet',
});

/** Generator for swarms (random scenarios): removes one host from the ring. */
export const drawDismiss = withVictim(({ period: { at, number }, victim }) => [
  { entryKind: 'dismiss', at, number, dismiss: [victim] },
]);
