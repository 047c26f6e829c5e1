/**
 * Locates nondeterminism for the `verify` command, in two steps: `findDivergingRange` compares the digest
 * checkpoints of two runs to get a range of events, and `findDigestDivergence` compares the events in that range.
 */
import type { Checkpoint } from '../../sim/trace/digest.ts';

/** The final digest (a hash over all events) of a run, its event count, and its intermediate digests. */
export interface RunDigests {
  readonly digest: string;
  /** The number of events. */
  readonly events: number;
  readonly checkpoints: readonly Checkpoint[];
}

/** The events numbered `from` < n ≤ `to`. Events are numbered from 1. */
export interface EventRange {
  readonly from: number;
  readonly to: number;
}

/** An event's number, the run's digest after the event, and the event's text. */
export interface DigestedEvent {
  readonly event: number;
  readonly digest: string;
  readonly text: string;
}

/** The first event at which two runs differ. */
export interface Divergence {
  /** The number of the event. */
  readonly event: number;
  /** The event's text in the first run, or undefined if that run has already ended. */
  readonly here: string | undefined;
  /** The same for the second run. */
  readonly there: string | undefined;
}

/** Returns the range between two checkpoints that holds the first difference; undefined if the runs match. */
export function findDivergingRange(firstRun: RunDigests, secondRun: RunDigests): EventRange | undefined {
  if (firstRun.digest === secondRun.digest && firstRun.events === secondRun.events) return undefined;
  let lastMatchingEvent = 0;
  for (const [index, firstCheckpoint] of firstRun.checkpoints.entries()) {
    const secondCheckpoint = secondRun.checkpoints[index];
    if (secondCheckpoint === undefined) break;
    if (firstCheckpoint.digest !== secondCheckpoint.digest)
      return { from: lastMatchingEvent, to: firstCheckpoint.events };
    lastMatchingEvent = firstCheckpoint.events;
  }
  // All shared checkpoints match, so the difference comes after the last of them.
  return { from: lastMatchingEvent, to: Math.max(firstRun.events, secondRun.events) };
}

/**
 * Returns the first event after which the digests differ, or undefined if the range is identical in both
 * runs, which means that the earlier difference did not reproduce.
 */
export function findDigestDivergence(
  firstEvents: readonly DigestedEvent[],
  secondEvents: readonly DigestedEvent[],
): Divergence | undefined {
  return findFirstDifference(firstEvents, secondEvents, 'digest');
}

/**
 * Returns the first event whose text differs. This can be later than the first digest mismatch, because the
 * digest also covers data that is not printed, such as a random number drawn for later use.
 */
export function findVisibleDivergence(
  firstEvents: readonly DigestedEvent[],
  secondEvents: readonly DigestedEvent[],
): Divergence | undefined {
  return findFirstDifference(firstEvents, secondEvents, 'text');
}

/** Returns the first event whose `field` differs between the two lists, or that only one list has. */
function findFirstDifference(
  firstEvents: readonly DigestedEvent[],
  secondEvents: readonly DigestedEvent[],
  field: 'digest' | 'text',
): Divergence | undefined {
  const length = Math.max(firstEvents.length, secondEvents.length);
  for (let i = 0; i < length; i += 1) {
    const [firstEvent, secondEvent] = [firstEvents[i], secondEvents[i]];
    const event = firstEvent ?? secondEvent;
    if (event !== undefined && firstEvent?.[field] !== secondEvent?.[field])
      return { event: event.event, here: firstEvent?.text, there: secondEvent?.text };
  }
  return undefined;
}
