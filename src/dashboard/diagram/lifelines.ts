import type { Playback } from '../../explore/recorded/playback.ts';
import type { NodeRows } from '../world/node-rows.ts';
import type { Life } from '../world/world-state.ts';

/** A time range in which a node was in one state. */
export interface Stretch {
  readonly row: number;
  readonly from: number;
  to: number;
  readonly life: Life;
}

const STATE_AFTER: Readonly<Record<string, Life>> = {
  'host-started': 'up',
  'host-resumed': 'up',
  'host-paused': 'paused',
  'host-crashed': 'crashed',
};

/** Lists the states of all nodes over time. */
export function listLifelines({ worldEvents, outcome }: Playback, rows: NodeRows): readonly Stretch[] {
  const stretches: Stretch[] = [];
  const latestByRow = new Map<number, Stretch>();
  for (const { event } of worldEvents) {
    const life = STATE_AFTER[event.kind];
    if (life === undefined || !('node' in event)) continue;
    const row = rows.rowOf(event.node);
    const previous = latestByRow.get(row);
    if (previous !== undefined) previous.to = event.tick;
    const next = { row, from: event.tick, to: outcome.endTick, life };
    latestByRow.set(row, next);
    stretches.push(next);
  }
  return stretches;
}
