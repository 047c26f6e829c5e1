import type { RecordedRun } from '../../explore/recorded/recorded-run.ts';
import { EventTimes } from '../player/event-times.ts';
import { getRingView } from '../ring/views.ts';
import type { HostDetail, StoredValue } from '../simulator/simulator.ts';
import { WorldTimeline } from '../world/world-timeline.ts';

/**
 * Implements `Simulator.inspect` for a recorded run: reconstructs a node's state at the end of a tick from
 * the recorded events. Returns undefined for an unknown node.
 */
export function inspectRecorded(run: RecordedRun, node: number, tick: number): HostDetail | undefined {
  const { playback } = run;
  const timeline = new WorldTimeline(playback);
  const row = timeline.rows.rowOf(node);
  if (row < 0) return undefined;
  const world = timeline.stateAt(
    new EventTimes(playback.log, playback.outcome.endTick).countBefore(tick + 1),
  );
  const nodeState = world.nodeStates[row] ?? 'waiting';
  const records = listRecords(run, node, tick);
  return {
    identity: node,
    // `HostDetail` has no `replaced` state; such a node is no longer running.
    state: nodeState === 'replaced' ? 'crashed' : nodeState,
    members: getRingView(world, timeline.rows, playback.ring, row).members,
    ...(records === undefined ? {} : { records }),
  };
}

/**
 * Returns the records that a node stored at the end of `tick`, or undefined unless the recording covers all
 * keys.
 */
function listRecords(
  { playback, stored }: RecordedRun,
  node: number,
  tick: number,
): readonly StoredValue[] | undefined {
  if (stored === undefined || stored.holdings.size < playback.keys.length) return undefined;
  return [...stored.holdings].flatMap(([key, holdings]) => {
    const latest = holdings.findLast((holding) => holding.node === node && holding.tick <= tick);
    // An empty version means that the node has dropped its record.
    return latest === undefined || latest.version === ''
      ? []
      : [{ key, value: latest.value, version: latest.version }];
  });
}
