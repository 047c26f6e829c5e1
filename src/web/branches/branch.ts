import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import type { RunFindings } from '../../runner/report/recording/finding.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import type { RunRequest } from '../../runner/report/session/simulator.ts';
import type { RunSource } from '../simulator/run-source.ts';
import { EventTimes } from '../world/event-times.ts';
import { PacketIndex } from '../world/packet-index.ts';
import type { WorldState } from '../world/world-state.ts';
import { WorldTimeline } from '../world/world-timeline.ts';
import { describeChanges } from './describe-changes.ts';

/**
 * A run that is open in the player. The first branch is the original run; every other is a fork, a rerun with
 * changes.
 */
export interface Branch extends RunFindings {
  /** The run's ID in the `RunSource`. */
  readonly runId: number;
  /** The display name: `as written`, or a summary of the changes. */
  readonly name: string;
  /** The run that a fork came from, and is compared with. */
  readonly parent: Branch | undefined;
  /** Those of the parent, followed by the fork's own. */
  readonly changes: readonly ScenarioChange[];
  readonly playback: Playback;
  /** How long the simulation took. */
  readonly tookMs: number;
  /** The state of all nodes and links after any number of events. */
  readonly timeline: WorldTimeline;
  /** Converts between playback times and event counts. */
  readonly times: EventTimes;
  readonly packetIndex: PacketIndex;
  /** The tick at which a fork departs from its parent; 0 for the original run. */
  readonly forkedAt: number;
}

/** A failed client operation, a lost key, or a violation that a checker found. */
export type ShownFinding = Branch['findings'][number];

export function getWorldAt({ timeline, times }: Branch, time: number): WorldState {
  return timeline.stateAt(times.eventsAt(time));
}

/** A fork as a link holds it. */
export interface Fork {
  /** The index of the parent among the branches, where 0 is the original run. */
  readonly parent: number;
  readonly added: readonly ScenarioChange[];
}

export function listForks(branches: readonly Branch[]): readonly Fork[] {
  return branches.flatMap(({ parent, changes }) =>
    parent ? [{ parent: branches.indexOf(parent), added: changes.slice(parent.changes.length) }] : [],
  );
}

export function findBranch(
  branches: readonly Branch[],
  changes: readonly ScenarioChange[],
): Branch | undefined {
  return branches.find((branch) => JSON.stringify(branch.changes) === JSON.stringify(changes));
}

/** Runs a request, and builds the indexes that the views need for seeking. */
export async function openBranch(source: RunSource, request: RunRequest, parent?: Branch): Promise<Branch> {
  const { run: runId, film: playback, tookMs } = await source.open(request);
  const added = request.changes.slice(parent?.changes.length);
  return {
    ...(await source.call('getFindings', runId)),
    runId,
    name: parent ? describeChanges(added, parent.playback, playback) : 'as written',
    parent,
    changes: request.changes,
    forkedAt: parent ? Math.min(...added.map(({ at }) => at)) : 0,
    playback,
    tookMs,
    timeline: new WorldTimeline(playback),
    times: new EventTimes(playback.log, playback.outcome.endTick),
    packetIndex: new PacketIndex(playback.log),
  };
}

/** Returns the index of the first event at which two runs diverge, or undefined if their logs are equal. */
export function findFirstDifference(first: Playback, second: Playback): number | undefined {
  const [a, b] = [first.log, second.log];
  // The codes of an own node's messages depend on the whole run.
  const secondCodes = new Map(second.messageKinds);
  const toSecondCode = new Map(first.messageKinds?.map(([name, code]) => [code, secondCodes.get(name)]));
  const sharedLength = Math.min(a.length, b.length);
  for (let index = 0; index < sharedLength; index += 1) {
    const isEqual =
      a.kind[index] === b.kind[index] &&
      a.tick[index] === b.tick[index] &&
      a.node[index] === b.node[index] &&
      a.peer[index] === b.peer[index] &&
      (toSecondCode.get(a.message[index] as number) ?? a.message[index]) === b.message[index];
    if (!isEqual) return index;
  }
  return a.length === b.length ? undefined : sharedLength;
}
