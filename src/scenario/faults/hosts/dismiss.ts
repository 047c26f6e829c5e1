import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

/** The `dismiss` entry of `faults`: an operator has a host, typically a dead one, removed from the ring. */
export const dismiss = defineHostFault({
  kind: 'dismiss',
  helpText: 'an operator removes hosts, typically dead ones, from the ring',
  fields: ({ anyHosts, optional, required, trueFlag }) => ({
    dismiss: required(anyHosts, 'affected hosts'),
    lost: optional(trueFlag, 'do not wait for records that only these hosts stored'),
  }),
  getHosts: (entry) => entry.dismiss,
  createAction: ({ lost }) => ({ kind: 'dismiss', ...(lost === true ? { lost } : {}) }),
  formatEntry: ({ lost }, hosts) => ({ dismiss: hosts, ...(lost === true ? { lost } : {}) }),
  isAllowedAfterHeal: true,
  // Runs on real processes have no simulated operator to send the request.
  whyUnsupportedOnRealHosts: () => 'operators of real clusters are not played yet',
});

/** Generator for swarms (random scenarios): removes one host from the ring. */
export const drawDismiss = withRandomVictim(({ atStart, victim }) => [
  { entryKind: 'dismiss', ...atStart, dismiss: [victim] },
]);
