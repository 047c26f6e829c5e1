/** The two faults of a busy machine. `tester/services/hosting/busy` carries them out. */

import type { Preempt } from '../../../sim/acts/host-controls.ts';
import { defineHostFault } from './host-fault.ts';

const whyUnsupportedOnRealHosts = (): string => 'only simulated services can be delayed in this way';

export const preempt = defineHostFault({
  kind: 'preempt',
  helpText: 'one thread of a service at a time stalls at a system call, while the others go on',
  fields: ({ anyHosts, duration, durationOrZero, integer, matching, optional, required }) => ({
    preempt: required(anyHosts, 'affected hosts'),
    for: required(durationOrZero, 'shortest stall; 0 ends the fault'),
    most: optional(duration, 'longest sum of stalls in a row; at least `for`'),
    times: optional(integer(1, 1_000_000), 'maximum number of stalls on each host'),
    place: optional(
      matching(/^[\w() ]{1,95}$/, 'a place that explain has printed, such as between openat and fsync'),
      'the only place of the stalls; by default, those that have had the fewest',
    ),
  }),
  getHosts: (entry) => entry.preempt,
  createAction: ({ for: ticks, most, times, place }) => ({
    kind: 'preempt',
    ticks,
    ...omitUnset({ most, times, place }),
  }),
  formatEntry: (action, hosts) => ({ preempt: hosts, for: action.ticks, ...omitUnset(action) }),
  whyUnsupportedOnRealHosts,
});

type PreemptOptions = Omit<Preempt, 'kind' | 'ticks'>;

function omitUnset({ most, times, place }: PreemptOptions): PreemptOptions {
  return { ...(most && { most }), ...(times && { times }), ...(place && { place }) };
}

export const withhold = defineHostFault({
  kind: 'withhold',
  helpText: 'one fresh value of the workload at a time reaches these hosts late from their peers',
  fields: ({ anyHosts, durationOrZero, required }) => ({
    withhold: required(anyHosts, 'affected hosts'),
    for: required(durationOrZero, 'time for which a value is held; 0 ends the fault'),
  }),
  getHosts: (entry) => entry.withhold,
  createAction: (entry) => ({ kind: 'withhold', ticks: entry.for }),
  formatEntry: ({ ticks }, hosts) => ({ withhold: hosts, for: ticks }),
  whyUnsupportedOnRealHosts,
});
