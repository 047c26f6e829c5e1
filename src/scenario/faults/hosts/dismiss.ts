import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

export interface Dismiss {
  readonly kind: 'dismiss';
  /** Declares the hosts permanently lost, along with any records that only they stored. */
  readonly lost?: true;
}

/** The `dismiss` entry of `faults`: an operator has a host, typically a dead one, removed from the ring. */
export const dismiss = defineHostFault({
  kind: 'dismiss',
  helpText: 'an operator removes hosts, typically dead ones, from the ring',
  fields: ({ anyHosts, optional, required, trueFlag }) => ({
    dismiss: required(anyHosts, 'affected hosts'),
    lost: optional(trueFlag, 'do not wait for records that only these hosts stored'),
  }),
  getHosts: (entry) => entry.dismiss,
  createAction: ({ lost }): Dismiss => ({ kind: 'dismiss', ...(lost === true ? { lost } : {}) }),
  formatEntry: ({ lost }, hosts) => ({ dismiss: hosts, ...(lost === true ? { lost } : {}) }),
  apply: (controls, host, { lost }) => controls.dismiss(host, lost === true),
  isAllowedAfterHeal: true,
  affectsDownHosts: true,
  // Runs on real processes have no simulated operator to send the request.
  whyUnsupportedOnRealHosts: () => 'operators of real clusters are not played yet',
});

/** Generator for swarms (random scenarios): removes one host from the ring. */
export const drawDismiss = withRandomVictim(({ atStart, victim }) => [
  { entryKind: 'dismiss', ...atStart, dismiss: [victim] },
]);
