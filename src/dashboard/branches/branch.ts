import type { Change } from '../../explore/recorded/change.ts';
import type { Film } from '../../explore/recorded/film.ts';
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
  readonly film: Film;
  /** The time to simulate it. Unit: milliseconds. */
  readonly tookMs: number;
  readonly timeline: WorldTimeline;
  readonly times: Times;
  readonly spans: SpanIndex;
  /** The tick of the first change; undefined for the run of the testcase. */
  readonly forkedAt: number | undefined;
  /** The digest in the link that opened it; undefined if it was not opened by a link. */
  readonly promised: string | undefined;
}

/** What a run does not say of itself. */
type Plan = Pick<Branch, 'name' | 'changes' | 'forkedAt' | 'promised'>;

/** Prepares a run to be shown, with indexes that find its events by time. */
export function createBranch({ run, film, tookMs }: OpenedRun, plan: Plan): Branch {
  return {
    ...plan,
    run,
    film,
    tookMs,
    timeline: new WorldTimeline(film),
    times: new Times(film.log, film.outcome.endTick),
    spans: new SpanIndex(film.log),
  };
}
