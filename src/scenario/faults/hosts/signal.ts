import { SIGNAL_NAMES } from '../../../sim/acts/host-controls.ts';
import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

/**
 * Defines the `signal` fault of scenario files: a simulated service (a Node.js program) receives a POSIX
 * signal, as when it is stopped for a deployment.
 */
export const signal = defineHostFault({
  kind: 'signal',
  helpText:
    'the process of a service gets a signal, and exits unless it handles it; use restart to start it again',
  fields: ({ anyHosts, required, optional, oneOf }) => ({
    signal: required(anyHosts, 'affected hosts'),
    name: optional(oneOf(SIGNAL_NAMES), 'signal to send', 'SIGTERM'),
  }),
  getHosts: (entry) => entry.signal,
  createAction: ({ name }) => ({ kind: 'signal', name }),
  formatEntry: ({ name }, hosts) => ({ signal: hosts, name }),
  whyUnsupportedOnRealHosts: () => 'only simulated services get signals',
});

/** Generator for swarms: a deployment, which sends SIGTERM and later starts the service anew. */
export const drawTermination = withRandomVictim(({ atStart, atEnd, victim, runsServices }) =>
  runsServices
    ? [
        { entryKind: 'signal', ...atStart, signal: [victim], name: 'SIGTERM' },
        { entryKind: 'restart', ...atEnd, restart: [victim], disk: 'kept' },
      ]
    : [],
);
