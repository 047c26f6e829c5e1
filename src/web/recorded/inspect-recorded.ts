import type { RecordedRun } from '../../runner/report/recording/recorded-run.ts';
import type { HostDetail, StoredValue } from '../../runner/report/session/simulator.ts';
import type { MemberRow } from '../../sim/world/hosted-node.ts';
import { getRingView } from '../ring/views.ts';
import { EventTimes } from '../world/event-times.ts';
import { getOpinion, OPINION } from '../world/world-state.ts';
import { WorldTimeline } from '../world/world-timeline.ts';

/**
 * Implements `Simulator.inspect` for a recorded run: reconstructs a node's state at the end of a tick from
 * the recorded events. Returns undefined for an unknown node.
 */
export function inspectRecorded(run: RecordedRun, nodeId: number, tick: number): HostDetail | undefined {
  const { playback } = run;
  const timeline = new WorldTimeline(playback);
  // A node's row is its index in the arrays of `world`.
  const row = timeline.rows.rowOf(nodeId);
  if (row < 0) return undefined;
  const eventCountAtEndOfTick = new EventTimes(playback.log, playback.outcome.endTick).countBefore(tick + 1);
  const world = timeline.stateAt(eventCountAtEndOfTick);
  const nodeState = world.nodeStates[row] ?? 'waiting';
  const records = listRecords(run, nodeId, tick);
  // The events tell who is a member and who is suspected, but have no heartbeats.
  const memberTable = timeline.rows.ids.flatMap((id, otherRow): readonly MemberRow[] => {
    const opinion = getOpinion(world, row, otherRow);
    if (opinion === OPINION.unknown && id !== nodeId) return [];
    return [{ id, state: opinion === OPINION.suspected ? 'suspected' : 'alive' }];
  });
  return {
    identity: nodeId,
    // A node whose host lost its disk and runs a new node is `replaced`, which `HostDetail` calls crashed.
    state: nodeState === 'replaced' ? 'crashed' : nodeState,
    members: getRingView(world, timeline.rows, playback.ring, row).members,
    memberTable: playback.runsStore && (nodeState === 'up' || nodeState === 'paused') ? memberTable : [],
    ...(records === undefined ? {} : { records }),
  };
}

/** Returns the records that a node stored at the end of `tick`; undefined unless all keys were recorded. */
function listRecords(
  { playback, stored }: RecordedRun,
  nodeId: number,
  tick: number,
): readonly StoredValue[] | undefined {
  // `holdings` has, for each key, the changes to its records in time order.
  if (stored === undefined || stored.holdings.size < playback.keys.length) return undefined;
  return [...stored.holdings].flatMap(([key, changes]) => {
    const latest = changes.findLast((change) => change.node === nodeId && change.tick <= tick);
    // An empty version means that the node has dropped its record.
    return latest === undefined || latest.version === ''
      ? []
      : [{ key, value: latest.value, version: latest.version }];
  });
}
