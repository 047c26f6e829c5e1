import type { RecordedRun } from '../../explore/recorded/recorded-run.ts';
import { Times } from '../player/times.ts';
import { getRingView } from '../ring/views.ts';
import type { HostDetail, StoredValue } from '../simulator/simulator.ts';
import { WorldTimeline } from '../world/world-timeline.ts';

/** Finds the state of a host, and the members that its node knew, at the end of a tick. */
export function inspectRecorded(run: RecordedRun, node: number, tick: number): HostDetail | undefined {
  const { playback } = run;
  const timeline = new WorldTimeline(playback);
  const row = timeline.rows.rowOf(node);
  if (row < 0) return undefined;
  const world = timeline.at(new Times(playback.log, playback.outcome.endTick).before(tick + 1));
  const life = world.lives[row] ?? 'waiting';
  const records = listRecords(run, node, tick);
  return {
    identity: node,
    // A node that another one has replaced does not run any more.
    state: life === 'replaced' ? 'crashed' : life,
    members: getRingView(world, timeline.rows, playback.ring, row).members,
    ...(records === undefined ? {} : { records }),
  };
}

/** @returns undefined if the record lacks some keys */
function listRecords(
  { playback, stored }: RecordedRun,
  node: number,
  tick: number,
): readonly StoredValue[] | undefined {
  if (stored === undefined || stored.holdings.size < playback.keys.length) return undefined;
  return [...stored.holdings].flatMap(([key, holdings]) => {
    const last = holdings.findLast((one) => one.node === node && one.tick <= tick);
    return last === undefined || last.version === ''
      ? []
      : [{ key, value: last.value, version: last.version }];
  });
}
