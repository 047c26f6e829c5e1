import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import type { EventLog } from '../../runner/report/recording/event-log.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import type { OpenedRun } from '../../runner/report/session/simulator.ts';
import { EventTimes } from '../world/event-times.ts';
import { PacketIndex } from '../world/packet-index.ts';
import { WorldTimeline } from '../world/world-timeline.ts';

/**
 * A run that is open in the player. The first branch is the original run; every other is a fork, a rerun with
 * changes.
 */
export interface Branch {
  /** The run's ID in the `RunSource`. */
  readonly runId: number;
  /** The display name: `as written`, or a summary of the changes. */
  readonly name: string;
  readonly changes: readonly ScenarioChange[];
  readonly playback: Playback;
  /** How long the simulation took. */
  readonly tookMs: number;
  /** The state of all nodes and links after any number of events. */
  readonly timeline: WorldTimeline;
  /** Converts between playback times and event counts. */
  readonly times: EventTimes;
  readonly packetIndex: PacketIndex;
  /** The tick at which the fork departs from its parent; undefined for the original run. */
  readonly forkedAt: number | undefined;
  /** The digest in the link that opened this branch, if any, to compare with the actual digest. */
  readonly expectedDigest: string | undefined;
}

/** The properties of a branch that cannot be derived from its run. */
type BranchMetadata = Pick<Branch, 'name' | 'changes' | 'forkedAt' | 'expectedDigest'>;

/** Creates a branch from an opened run, building the indexes that the views need for seeking. */
export function createBranch(
  { run: runId, film: playback, tookMs }: OpenedRun,
  metadata: BranchMetadata,
): Branch {
  return {
    ...metadata,
    runId,
    playback,
    tookMs,
    timeline: new WorldTimeline(playback),
    times: new EventTimes(playback.log, playback.outcome.endTick),
    packetIndex: new PacketIndex(playback.log),
  };
}

/** Returns the index of the first event at which two runs diverge, or undefined if their logs are equal. */
export function findFirstDifference(a: EventLog, b: EventLog): number | undefined {
  const sharedLength = Math.min(a.length, b.length);
  for (let index = 0; index < sharedLength; index += 1) {
    const isEqual =
      a.kind[index] === b.kind[index] &&
      a.tick[index] === b.tick[index] &&
      a.node[index] === b.node[index] &&
      a.peer[index] === b.peer[index] &&
      a.message[index] === b.message[index];
    if (!isEqual) return index;
  }
  return a.length === b.length ? undefined : sharedLength;
}
