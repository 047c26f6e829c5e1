import type { Playback } from '../../runner/report/recording/playback.ts';
import { NODE_STATE_AFTER } from '../world/apply-events.ts';
import type { NodeRows } from '../world/node-rows.ts';
import type { NodeState } from '../world/world-state.ts';

/** A segment of a node's lifeline in the message diagram: the ticks during which it was in one state. */
export interface LifelineSegment {
  /** The node's row in `NodeRows`. */
  readonly row: number;
  readonly from: number;
  to: number;
  readonly nodeState: NodeState;
}

/** Splits the lifeline of every node into segments, at each start, pause, resume and crash. */
export function listLifelines(
  { worldEvents, outcome }: Playback,
  rows: NodeRows,
): readonly LifelineSegment[] {
  const segments: LifelineSegment[] = [];
  const latestByRow = new Map<number, LifelineSegment>();
  for (const { event } of worldEvents) {
    const nodeState = NODE_STATE_AFTER[event.kind];
    if (nodeState === undefined || !('node' in event)) continue;
    const row = rows.rowOf(event.node);
    const previous = latestByRow.get(row);
    if (previous !== undefined) previous.to = event.tick;
    const segment = { row, from: event.tick, to: outcome.endTick, nodeState };
    latestByRow.set(row, segment);
    segments.push(segment);
  }
  return segments;
}
