import type { NodeId } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds } from '../verdict.ts';
import type { LinkFaultInterval } from './fault-timeline.ts';
import { FaultTimeline } from './fault-timeline.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';

export interface AccuracyOptions {
  /**
   * Whether a pause of the observer excuses its removals. False if its detector takes pauses into account.
   * Default: true.
   */
  readonly isObserverPauseExcused?: boolean;
  /** How long before a removal a fault may have ended and still be its cause. */
  readonly lookBackTicks: number;
  /**
   * Whether a network fault may hold back the heartbeats of `member` from `observer`. The trace has only the
   * kind of a fault, so a caller that knows its links can be more precise. Default: every kind except
   * duplicates may.
   */
  readonly isExcusedBy?: (fault: LinkFaultInterval, observer: NodeId, member: NodeId) => boolean;
}

/**
 * No node is removed that was up, running and reachable. Three kinds of faults during the last `lookBackTicks` excuse a
 * removal: the member was down, paused, slow or had a clock fault; the observer was paused, slow or had a clock fault; or
 * there was a network fault between them. A restart of the observer is no excuse.
 */
export function checkDetectorAccuracy(trace: TraceIndex, options: AccuracyOptions): Judgement {
  const timeline = new FaultTimeline(trace);
  const isExcusedBy = options.isExcusedBy ?? (({ name }) => name !== 'duplicate');
  const observerFaults = [
    ...(options.isObserverPauseExcused === false ? [] : ['paused' as const]),
    'clock',
    'slow',
  ] as const;
  let removals = 0;
  let excused = 0;
  let verdict: Verdict<TraceWitness> = holds;
  for (const { event } of trace.faultAndMemberEvents) {
    if (event.kind !== 'noted' || event.note.kind !== 'member-removed') continue;
    removals += 1;
    const { node, tick } = event;
    const { member } = event.note;
    const from = tick - options.lookBackTicks;
    const isExcused =
      timeline.findFault(member, from, tick) !== undefined ||
      timeline.findFault(node, from, tick, observerFaults) !== undefined ||
      timeline.findLinkFaults(from, tick).some((fault) => isExcusedBy(fault, node, member));
    if (isExcused) excused += 1;
    else if (verdict.kind === 'holds')
      verdict = broken(createWitness(event, member, findStart(trace, member, tick)));
  }
  return { verdict, seen: `${count(removals, 'removal')}, ${excused} excused by faults` };
}

function createWitness(
  event: RareEvent & { readonly node: NodeId },
  member: NodeId,
  started: RareEvent | undefined,
): TraceWitness {
  return {
    kind: 'a live and reachable node was removed',
    why: `node ${event.node} removed node ${member} at tick ${event.tick}, which was up and reachable all the while`,
    events: started === undefined ? [event] : [started, event],
  };
}

function findStart(trace: TraceIndex, node: NodeId, maxTick: number): RareEvent | undefined {
  return trace.faultAndMemberEvents.findLast(
    ({ event }) => event.kind === 'host-started' && event.node === node && event.tick <= maxTick,
  )?.event;
}
