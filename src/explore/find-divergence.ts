/** Finds the first event in which two runs of the same testcase and seed differ, for `verify`. */
import type { Checkpoint } from '../trace/digest.ts';

/** The digests of a run. Two runs of the same testcase and seed must have equal ones. */
export interface RunDigests {
  readonly digest: string;
  readonly events: number;
  readonly checkpoints: readonly Checkpoint[];
}

/** A range of events that contains the first difference between two runs: `from` < n ≤ `to`, counted from 1. */
export interface EventRange {
  readonly from: number;
  readonly to: number;
}

/** An event of a window: its number, the digest after it, and its text. */
export interface DigestedEvent {
  readonly event: number;
  readonly digest: string;
  readonly text: string;
}

/** The first difference between two runs; `undefined` stands for a run that has ended before. */
export interface Divergence {
  readonly event: number;
  readonly here: string | undefined;
  readonly there: string | undefined;
}

/** @returns undefined if the runs are the same, otherwise the shortest window with their first difference */
export function findDivergingRange(firstRun: RunDigests, secondRun: RunDigests): EventRange | undefined {
  if (firstRun.digest === secondRun.digest && firstRun.events === secondRun.events) return undefined;
  let from = 0;
  const sharedCheckpoints = Math.min(firstRun.checkpoints.length, secondRun.checkpoints.length);
  for (let i = 0; i < sharedCheckpoints; i += 1) {
    const [firstCheckpoint, secondCheckpoint] = [firstRun.checkpoints[i], secondRun.checkpoints[i]];
    if (firstCheckpoint === undefined || secondCheckpoint === undefined) break;
    if (firstCheckpoint.digest !== secondCheckpoint.digest) return { from, to: firstCheckpoint.events };
    from = firstCheckpoint.events;
  }
  return { from, to: Math.max(firstRun.events, secondRun.events) };
}

/**
 * The first event of a window after which the digests differ.
 * @returns undefined if the window is equal in both runs: then the difference of earlier runs did not occur again
 */
export function findDivergence(
  firstEvents: readonly DigestedEvent[],
  secondEvents: readonly DigestedEvent[],
): Divergence | undefined {
  return findFirstDifference(firstEvents, secondEvents, ({ digest }) => digest);
}

/**
 * The first event of a window whose text differs. It may come after the first difference of the digests, if
 * that was invisible, such as a random number for later use.
 */
export function findVisibleDivergence(
  firstEvents: readonly DigestedEvent[],
  secondEvents: readonly DigestedEvent[],
): Divergence | undefined {
  return findFirstDifference(firstEvents, secondEvents, ({ text }) => text);
}

/** The first event that differs between the windows, or that only one of them has. */
function findFirstDifference(
  firstEvents: readonly DigestedEvent[],
  secondEvents: readonly DigestedEvent[],
  getContent: (line: DigestedEvent) => string,
): Divergence | undefined {
  const length = Math.max(firstEvents.length, secondEvents.length);
  for (let i = 0; i < length; i += 1) {
    const [firstEvent, secondEvent] = [firstEvents[i], secondEvents[i]];
    const differingEvent = firstEvent ?? secondEvent;
    if (
      differingEvent === undefined ||
      (firstEvent && getContent(firstEvent)) === (secondEvent && getContent(secondEvent))
    )
      continue;
    return { event: differingEvent.event, here: firstEvent?.text, there: secondEvent?.text };
  }
  return undefined;
}
