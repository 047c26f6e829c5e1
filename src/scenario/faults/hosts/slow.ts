import { drawDelayTicks, withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

export interface Slow {
  readonly kind: 'slow';
  /** 0 ends the fault. */
  readonly byTicks: number;
}

/** Defines the `slow` fault of scenario files: a host handles each packet and request `by` ticks late. */
export const slow = defineHostFault({
  kind: 'slow',
  helpText: 'a host handles all packets and requests late',
  fields: ({ anyHosts, durationOrZero, required }) => ({
    slow: required(anyHosts, 'affected hosts'),
    by: required(durationOrZero, 'delay; 0 ends the fault'),
  }),
  getHosts: (entry) => entry.slow,
  createAction: (entry): Slow => ({ kind: 'slow', byTicks: entry.by }),
  formatEntry: ({ byTicks }, hosts) => ({ slow: hosts, by: byTicks }),
  apply: (controls, host, { byTicks }) => controls.slow(host, byTicks),
  endAction: (): Slow => ({ kind: 'slow', byTicks: 0 }),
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
