import type { Explainer } from '../../../runner/explain/explainer.ts';
import { endsSetUp } from '../../../runner/explain/steps/describe-fault.ts';
import { describeProcess } from '../../../runner/run/failure-identity.ts';
import { hasSharedSetUp, listTargetHosts } from '../../../scenario/scenario.ts';
import type { TraceEvent } from '../../../sim/trace/event.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { findKindOfLoss } from './kind-of-loss.ts';
import { observeRun, watchRun } from './observe-run.ts';
import { tellServices } from './tell-services.ts';
import { listDelays, rankDelays } from './trail/delays.ts';

/** The trace of services has only bytes, so their failures are told from what they do with sockets and files. */
export const SERVICES_EXPLAINER: Omit<Explainer, 'formatColumns' | 'formatLeadUp'> = {
  observe: observeRun,
  tell: tellServices,
  needsTrail: ({ workload }, checker) => checker === 'acknowledged-writes' && workload?.target !== undefined,
  follow: (scenario, onPlayed) => watchRun(scenario, isOfTrail, { onPlayed }),
  findCause: (run, witness) => {
    const [cause, releasedCause] = findKindOfLoss(run, witness);
    const { service } = describeProcess(run.scenario, listTargetHosts(run.scenario)[0]);
    return { service, cause: [cause], releasedCause };
  },
  rankStalls: (scenario, evidence) => {
    const run = watchRun(scenario, (event) => event.kind === 'noted' && event.note.kind !== 'said');
    const origin = hasSharedSetUp(scenario) ? (run.events.find(endsSetUp)?.tick ?? 0) : 0;
    return rankDelays(listDelays(run), evidence ?? run.events.slice(-1))
      .filter((delay) => delay.kind === 'preempted')
      .map((stall) => ({ ...stall, tick: stall.tick - origin }));
  },
};

/** A log may exceed memory, and a trail needs only the ends of processes from it. */
function isOfTrail(event: TraceEvent): boolean {
  return event.kind !== 'noted' || readFaultChange(event)?.begins?.kind === 'stopped';
}
