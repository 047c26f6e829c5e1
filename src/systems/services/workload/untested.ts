import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** The state of a workload when its run ends. The ticks count from the scenario's origin. */
interface WorkloadEnd {
  readonly tick: number;
  readonly lastSuccessTick: number;
  readonly unsentCount: number;
  readonly hasListener: boolean;
  readonly hasFinalReads: boolean;
}

/** Returns a warning if the workload has not sent all operations, or has read nothing after the last fault. */
export function describeUntested({ acts, workload }: Scenario, end: WorkloadEnd): string | undefined {
  const reason = end.hasListener
    ? 'the run has ended; set a later end'
    : 'no host of its target listens at the end';
  if (end.unsentCount > 0)
    return `the workload has not sent ${end.unsentCount} of its operations, since ${reason}`;

  const lastFault = acts.findLast(
    ({ kind }) => kind !== 'heal' && kind !== 'request' && kind !== 'aim' && kind !== 'crash-at',
  );
  const lastFaultTick = lastFault?.at ?? Infinity;
  if (end.hasFinalReads || end.lastSuccessTick >= lastFaultTick || end.tick <= lastFaultTick)
    return undefined;
  const advice = workload?.finalReads ? 'add heal' : 'remove end, or set finalReads: true,';
  return `no operation succeeded after the last fault, so a loss of data would not show; ${advice} to get final reads`;
}
