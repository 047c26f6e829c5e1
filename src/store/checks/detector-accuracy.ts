import { formatCount } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import {
  type FaultInterval,
  FaultTimeline,
  type LinkFaultInterval,
} from '../../check/trace/fault-timeline.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, type Verdict } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { StoreTrace } from './store-trace.ts';

export interface AccuracyOptions {
  /**
   * Whether a pause of the observing node excuses its removals. Set to false for detectors that compensate
   * for their own pauses. Defaults to true.
   */
  readonly isObserverPauseExcused?: boolean;
  /** A fault that ended up to this many ticks before a removal still excuses it. */
  readonly lookBackTicks: number;
  /**
   * Returns true if a network fault could block heartbeats from `member` to `observer`. The trace does not
   * record which links a fault affects, so by default every fault except packet duplication counts.
   */
  readonly isExcusedBy?: (fault: LinkFaultInterval, observer: NodeId, member: NodeId) => boolean;
}

/**
 * Checks the failure detector for false positives: no healthy, reachable node is removed from a member list.
 * A removal is excused if, in the last `lookBackTicks`, the member had any fault, the observer was paused or
 * slow or had a clock fault, or the network between them was faulty. A restart of the observer is not an
 * excuse.
 */
export function checkDetectorAccuracy(trace: StoreTrace, options: AccuracyOptions): Judgement {
  const timeline = new FaultTimeline(trace);
  const isExcusedBy = options.isExcusedBy ?? (({ name }) => name !== 'duplicate');
  const observerFaults: readonly FaultInterval['kind'][] =
    options.isObserverPauseExcused === false ? ['clock', 'slow'] : ['paused', 'clock', 'slow'];
  let removalCount = 0;
  let excusedCount = 0;
  let verdict: Verdict<TraceWitness> = holds;
  for (const { event } of trace.faultAndMemberEvents) {
    if (event.kind !== 'noted' || event.note.kind !== 'member-removed') continue;
    removalCount += 1;
    const { node: observer, tick } = event;
    const { member } = event.note;
    const fromTick = tick - options.lookBackTicks;
    const isExcused =
      timeline.findFault(member, fromTick, tick) !== undefined ||
      timeline.findFault(observer, fromTick, tick, observerFaults) !== undefined ||
      timeline.findLinkFaults(fromTick, tick).some((fault) => isExcusedBy(fault, observer, member));
    if (isExcused) excusedCount += 1;
    else if (verdict.kind === 'holds')
      verdict = broken(createWitness(event, member, findStart(trace, member, tick)));
  }
  return { verdict, seen: `${formatCount(removalCount, 'removal')}, ${excusedCount} excused by faults` };
}

function createWitness(
  event: RareEvent & { readonly node: NodeId },
  member: NodeId,
  startEvent: RareEvent | undefined,
): TraceWitness {
  return {
    kind: 'a live and reachable node was removed',
    why: `node ${event.node} removed node ${member} at tick ${event.tick}, which was up and reachable all the while`,
    events: startEvent === undefined ? [event] : [startEvent, event],
  };
}

/** Returns the event of the node's latest start at or before `maxTick`. */
function findStart(trace: StoreTrace, node: NodeId, maxTick: number): RareEvent | undefined {
  return trace.faultAndMemberEvents.findLast(
    ({ event }) => event.kind === 'host-started' && event.node === node && event.tick <= maxTick,
  )?.event;
}
