import { defineHostFault } from './host-fault.ts';

/** Defines the `action` entry of scenario files. `tester/services/hosting/operator` carries it out. */
export const action = defineHostFault({
  kind: 'action',
  helpText: 'an operator does one of the actions of a service',
  fields: ({ anyHosts, required, text }) => ({
    action: required(text(1, 100), "name in the service's actions"),
    host: required(anyHosts, 'affected hosts; they take turns if the action stops them'),
  }),
  getHosts: (entry) => entry.host,
  createAction: (entry) => ({ kind: 'action', name: entry.action }),
  formatEntry: ({ name }, hosts) => ({ action: name, host: hosts }),
  whyUnsupportedOnRealHosts: () => 'only simulated services have actions',
});
