import { either } from '../../../lib/words.ts';
import type { SignalName } from './host-controls.ts';
import { SIGNAL_NAMES } from './host-controls.ts';
import { hostFault } from './host-fault.ts';

export interface Signal {
  readonly kind: 'signal';
  readonly name: SignalName;
}

/**
 * Defines the `signal` fault of scenario files: a simulated service (a Node.js program) receives a POSIX
 * signal, as when it is stopped for a deployment.
 */
export const signal = hostFault({
  kind: 'signal',
  meaning:
    'the process of a service gets a signal, and exits unless it handles that; restart starts it again',
  fields: ({ anyHosts, described, optional, scalar }) => ({
    signal: described(anyHosts, 'which hosts'),
    name: optional(
      scalar<SignalName>((input) => SIGNAL_NAMES.find((name) => name === input), {
        allowed: either(SIGNAL_NAMES),
        json: { enum: SIGNAL_NAMES },
      }),
      'which signal',
      'SIGTERM',
    ),
  }),
  hosts: (entry) => entry.signal,
  action: ({ name }): Signal => ({ kind: 'signal', name }),
  formatEntry: ({ name }, hosts) => ({ signal: hosts, name }),
  apply: (controls, host, { name }) => controls.signal(host, name),
  getUnsupportedReason: () => 'only simulated services get signals',
});
