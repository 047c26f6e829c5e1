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
  meaning: 'an operator removes hosts from the ring that are lost for good',
  fields: ({ anyHosts, optional, described, trueOnly }) => ({
    dismiss: described(anyHosts, 'which hosts'),
    lost: optional(trueOnly, 'true: nobody waits for what only they held'),
  }),
  hosts: (entry) => entry.dismiss,
  action: ({ lost }): Dismiss => ({ kind: 'dismiss', ...(lost === true ? { lost } : {}) }),
  formatEntry: ({ lost }, hosts) => ({ dismiss: hosts, ...(lost === true ? { lost } : {}) }),
  apply: (controls, host, { lost }) => controls.dismiss(host, lost === true),
  isHarmless: true,
  affectsDownHosts: true,
  getUnsupportedReason: () => 'operators of real clusters are not played yet',
});

/** Generator for swarms (random scenarios): removes one host from the ring. */
export const drawDismiss = withVictim(({ period: { at, number }, victim }) => [
  { what: 'dismiss', at, number, dismiss: [victim] },
]);
