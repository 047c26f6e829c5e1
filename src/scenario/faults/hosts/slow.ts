import { drawDelayTicks, withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

/** Defines the `slow` fault of scenario files: a host handles each packet and request `by` ticks late. */
export const slow = defineHostFault({
  kind: 'slow',
  helpText: 'a host handles all packets and requests late',
  fields: ({ anyHosts, durationOrZero, required }) => ({
    slow: required(anyHosts, 'affected hosts'),
    by: required(durationOrZero, 'delay; 0 ends the fault'),
  }),
  getHosts: (entry) => entry.slow,
  createAction: (entry) => ({ kind: 'slow', byTicks: entry.by }),
  formatEntry: ({ byTicks }, hosts) => ({ slow: hosts, by: byTicks }),
  traceEventFields: ({ byTicks }) => ({ kind: 'host-slowed', byTicks }),
  describe: ({ byTicks }, wording) =>
    byTicks === 0 ? undefined : `every input waits ${wording.duration(byTicks)}`,
  severity: (action) => ({ current: action.byTicks, reduceTo: (byTicks) => ({ ...action, byTicks }) }),
  whyUnsupportedOnRealHosts: () => 'a process cannot be made slow from outside; give its links a latency',
});

/** Generator for swarms (random scenarios): slows down one host. */
export const drawSlow = withRandomVictim((context) => [
  { entryKind: 'slow', ...context.period, slow: [context.victim], by: drawDelayTicks(context) },
]);
