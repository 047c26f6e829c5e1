import type { FaultInterval } from '../../web/world/fault-intervals.ts';
import { FAULT_LABELS, type Fault } from './faults.ts';

/** Zoom levels of the fault timeline: its length and the interval between axis labels, in seconds. */
const HOUR_SCALE = { span: 3_600, labelInterval: 600 };
const SCALES = [
  { span: 120, labelInterval: 60 },
  { span: 300, labelInterval: 60 },
  { span: 900, labelInterval: 300 },
];

/** Returns the shortest scale that includes the start of every fault, up to one hour. */
export function chooseScale(faults: readonly Fault[], now: number): typeof HOUR_SCALE {
  return SCALES.find(({ span }) => faults.every(({ beganAt }) => now - beganAt < span)) ?? HOUR_SCALE;
}

/**
 * Faults are drawn as one interval if their starts and ends are this close: a tenth of the timeline, but at
 * most a minute.
 */
const MERGE_DISTANCE = { spanFraction: 0.1, maxSeconds: 60 };

/**
 * Converts faults to labeled intervals for the timeline, oldest first, merging nearly simultaneous faults of
 * the same kind.
 * @param faults newest first
 * @param span the length of the timeline in seconds
 */
export function listIntervals(
  faults: readonly Fault[],
  now: number,
  span = HOUR_SCALE.span,
): readonly FaultInterval[] {
  const maxDistance = Math.min(MERGE_DISTANCE.maxSeconds, span * MERGE_DISTANCE.spanFraction);
  const groups: {
    readonly kind: Fault['kind'];
    readonly from: number;
    to: number;
    readonly nodes: Set<number>;
  }[] = [];
  for (const { node, kind, beganAt, resumedAt = now } of faults.toReversed()) {
    const group = groups.find(
      (candidate) =>
        candidate.kind === kind &&
        beganAt - candidate.from < maxDistance &&
        Math.abs(resumedAt - candidate.to) < maxDistance,
    );
    if (group === undefined) groups.push({ kind, from: beganAt, to: resumedAt, nodes: new Set([node]) });
    else {
      group.to = Math.max(group.to, resumedAt);
      group.nodes.add(node);
    }
  }
  return groups.map(({ kind, from, to, nodes }, index) => {
    const names = [...nodes].sort((a, b) => a - b).map((node) => `n${node}`);
    // A live cluster has no event log, so the index serves as the sequence number.
    return { startEvent: index, from, to, text: `${names.join(' ')} ${FAULT_LABELS[kind]}` };
  });
}
