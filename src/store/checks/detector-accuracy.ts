import { formatCount } from '../../base/lib/words.ts';
import type { NodeId } from '../../base/model/ids.ts';
import {
  type FaultInterval,
  FaultTimeline,
  type LinkFaultInterval,
} from '../../check/trace/fault-timeline.ts';
import type { EventOf } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, type Verdict } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { StoreTrace } from './store-trace.ts';

/** Gossip takes many paths, so a detector must withstand the loss of a smaller share of a node's packets. */
const MIN_EXCUSING_LOSS = 0.25;
/** The faults that drop packets at random. They excuse a removal by what they have done, and not by being active. */
const RANDOM_LOSSES = ['loss', 'corrupt'];

export interface AccuracyOptions {
  /** Whether nodes pass a removal on, as in SWIM, so that the first node's excuse holds for the others. */
  readonly spreadsRemovals?: boolean;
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
 * excuse. Random loss counts from `MIN_EXCUSING_LOSS` on, or always on real processes, where it is not measured.
 */
export function checkDetectorAccuracy(trace: StoreTrace, options: AccuracyOptions): Judgement {
  const timeline = new FaultTimeline(trace);
  const isExcusedBy = options.isExcusedBy ?? (({ name }) => name !== 'duplicate');
  const observerFaults: readonly FaultInterval['kind'][] =
    options.isObserverPauseExcused === false ? ['clock', 'slow'] : ['paused', 'clock', 'slow'];
  let removalCount = 0;
  let excusedCount = 0;
  const lossyRemovalTicks = new Map<NodeId, number>();
  let verdict: Verdict<TraceWitness> = holds;
  for (const { event } of trace.faultAndMemberEvents) {
    if (event.kind !== 'noted' || event.note.kind !== 'member-removed') continue;
    removalCount += 1;
    const { node: observer, tick, lostShare = 1 } = event;
    const { member } = event.note;
    const fromTick = tick - options.lookBackTicks;
    if (lostShare >= MIN_EXCUSING_LOSS && options.spreadsRemovals) lossyRemovalTicks.set(member, tick);
    const isLossy =
      lostShare >= MIN_EXCUSING_LOSS || (lossyRemovalTicks.get(member) ?? -Infinity) >= fromTick;
    const isExcused =
      timeline.findFault(member, fromTick, tick) !== undefined ||
      timeline.findFault(observer, fromTick, tick, observerFaults) !== undefined ||
      timeline
        .findLinkFaults(fromTick, tick)
        .some(
          (fault) => (isLossy || !RANDOM_LOSSES.includes(fault.name)) && isExcusedBy(fault, observer, member),
        );
    if (isExcused) excusedCount += 1;
    else if (verdict.kind === 'holds')
      verdict = broken(createWitness(event, member, findStart(trace, member, tick)));
  }
  return { verdict, seen: `${formatCount(removalCount, 'removal')}, ${excusedCount} excused by faults` };
}

function createWitness(
  event: EventOf<'noted'>,
  member: NodeId,
  startEvent: RareEvent | undefined,
): TraceWitness {
  const loss = event.lostShare
    ? `; the two lost at most ${Math.floor(100 * event.lostShare)} % of their packets, and it takes ${100 * MIN_EXCUSING_LOSS} % to excuse a removal`
    : '';
  return {
    kind: 'a live and reachable node was removed',
    why: `node ${event.node} removed node ${member} at tick ${event.tick}, which was up and reachable all the while${loss}`,
    events: startEvent === undefined ? [event] : [startEvent, event],
  };
}

/** Returns the event of the node's latest start at or before `maxTick`. */
function findStart(trace: StoreTrace, node: NodeId, maxTick: number): RareEvent | undefined {
  return trace.faultAndMemberEvents.findLast(
    ({ event }) => event.kind === 'host-started' && event.node === node && event.tick <= maxTick,
  )?.event;
}
