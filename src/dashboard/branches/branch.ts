import type { Change } from '../../explore/recorded/change.ts';
import type { Playback } from '../../explore/recorded/playback.ts';
import { SpanIndex } from '../diagram/span-index.ts';
import { Times } from '../player/times.ts';
import type { OpenedRun } from '../simulator/simulator.ts';
import { WorldTimeline } from '../world/world-timeline.ts';

/** A run that the page shows: that of the testcase, or a fork of it with changes. */
export interface Branch {
  /** Its number in the `RunSource`. */
  readonly run: number;
  /** `as written`, or its changes in a few words. */
  readonly name: string;
  readonly changes: readonly Change[];
  readonly playback: Playback;
  /** The time to simulate it. Unit: milliseconds. */
  readonly tookMs: number;
  readonly timeline: WorldTimeline;
  readonly times: Times;
  readonly spans: SpanIndex;
  /** The tick of the first change; undefined for the run of the testcase. */
  readonly forkedAt: number | undefined;
  /** The digest in the link that opened it; undefined if it was not opened by a link. */
  readonly expectedDigest: string | undefined;
}

/** The properties of a branch that cannot be derived from its run. */
type Plan = Pick<Branch, 'name' | 'changes' | 'forkedAt' | 'expectedDigest'>;

/** Prepares a run to be shown, with indexes that find its events by time. */
export function createBranch({ run, film: playback, tookMs }: OpenedRun, plan: Plan): Branch {
  return {
    ...plan,
    run,
    playback,
    tookMs,
    timeline: new WorldTimeline(playback),
    times: new Times(playback.log, playback.outcome.endTick),
    spans: new SpanIndex(playback.log),
  };
}
