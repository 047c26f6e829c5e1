import type { Key } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import { count } from '../../lib/words.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided, vacuous } from '../verdict.ts';
import type { Copy } from './survey.ts';
import { findCopiesByKey, findNewestCopy, toSurveyEvent } from './survey.ts';
import { Tombstones } from './tombstones.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import type { AcknowledgedWrite } from './writes.ts';
import {
  compareVersions,
  findAcknowledgedWrites,
  formatVersion,
  newestWriteByKey,
  RequestsByVersion,
} from './writes.ts';

/**
 * Checks that no acknowledged write is lost. For each key, the newest record among the live replicas at the
 * end of the run must satisfy three rules:
 *
 * - Its version is at least that of the newest acknowledged write.
 * - If the versions are equal, so are the values.
 * - It does not come from a write that was acknowledged before another acknowledged write was even requested.
 *
 * Needs the versions in the coordinators' notes, and the final survey of each live node's records. Records on
 * nodes that are not replicas of the key do not count, since no read would find them.
 */
export function checkAcknowledgedWrites(trace: TraceIndex): Judgement {
  const { writes, unversionedCount } = findAcknowledgedWrites(trace);
  const seen = count(writes.length + unversionedCount, 'acknowledged write');
  return { verdict: judge(trace, writes, unversionedCount), seen };
}

function judge(
  trace: TraceIndex,
  writes: readonly AcknowledgedWrite[],
  unversionedCount: number,
): Verdict<TraceWitness> {
  if (writes.length + unversionedCount === 0) return vacuous('no write was acknowledged');
  if (trace.surveys.length === 0) return undecided('no live node was surveyed at the end');
  const copies = findCopiesByKey(trace);
  const tombstones = new Tombstones(trace);
  const requestsByVersion = new RequestsByVersion(trace);
  const lastRequestedWrites = lastRequestedByKey(writes);
  for (const [key, newestWrite] of newestWriteByKey(writes)) {
    const finalCopy = findNewestCopy((copies.get(key) ?? []).filter(({ isReplica }) => isReplica));
    const witness =
      findLoss(newestWrite, finalCopy, tombstones.newest(key)) ??
      findOverwrite(lastRequestedWrites.get(key), finalCopy, requestsByVersion);
    if (witness !== undefined) return broken(witness);
  }
  return unversionedCount === 0
    ? holds
    : undecided(`the trace lacks the versions of ${count(unversionedCount, 'acknowledged write')}`);
}

/** Returns, for each key, the acknowledged write that was requested last. */
function lastRequestedByKey(writes: readonly AcknowledgedWrite[]): ReadonlyMap<Key, AcknowledgedWrite> {
  const lastRequestedWrites = new Map<Key, AcknowledgedWrite>();
  for (const write of writes) {
    const latestWrite = lastRequestedWrites.get(write.key);
    if (latestWrite === undefined || write.requested.position > latestWrite.requested.position)
      lastRequestedWrites.set(write.key, write);
  }
  return lastRequestedWrites;
}

/**
 * Returns a witness if the key's final record is missing, older than `write`, or has its version with another
 * value.
 */
function findLoss(
  write: AcknowledgedWrite,
  finalCopy: Copy | undefined,
  purgedTombstone: Version | undefined,
): TraceWitness | undefined {
  const events = [write.requested.event, write.decided.event, write.replied.event];
  const writeText = formatWrite(write);
  if (finalCopy === undefined) {
    // A missing key is fine after a delete, because replicas eventually purge tombstones.
    if (write.isDeletion) return undefined;
    if (purgedTombstone !== undefined && compareVersions(purgedTombstone, write.version) > 0)
      return undefined;
    return { kind: 'lost', why: `${writeText}, and at the end no live replica holds the key`, events };
  }
  const { version, value } = finalCopy.record;
  const order = compareVersions(version, write.version);
  const copyText = `${value === null ? 'a deletion' : `'${value}'`} as ${formatVersion(version)} at node ${finalCopy.node}`;
  if (order < 0)
    return {
      kind: 'lost',
      why: `${writeText}, and at the end the newest that a live replica holds is ${copyText}`,
      events: [...events, toSurveyEvent(finalCopy)],
    };
  if (order > 0 || value === write.value) return undefined;
  return {
    kind: 'changed',
    why: `${writeText}, and at the end the same version is ${copyText}`,
    events: [...events, toSurveyEvent(finalCopy)],
  };
}

/**
 * Returns a witness if the final record comes from a write that was acknowledged before `lastRequested` was
 * requested.
 */
function findOverwrite(
  lastRequested: AcknowledgedWrite | undefined,
  finalCopy: Copy | undefined,
  requestsByVersion: RequestsByVersion,
): TraceWitness | undefined {
  if (lastRequested === undefined || finalCopy === undefined) return undefined;
  const { key, version } = finalCopy.record;
  const writer = requestsByVersion.find(key, version);
  const writerReply = writer?.replied[0];
  if (
    writer === lastRequested.request ||
    writerReply?.event.outcome.kind !== 'ok' ||
    writerReply.position > lastRequested.requested.position
  )
    return undefined;
  return {
    kind: 'overwritten by an earlier write',
    why: `${formatWrite(lastRequested)}, and at the end replicas hold ${formatVersion(version)}, which was acknowledged before that write was requested`,
    events: [
      writerReply.event,
      lastRequested.requested.event,
      lastRequested.decided.event,
      lastRequested.replied.event,
      toSurveyEvent(finalCopy),
    ],
  };
}

function formatWrite({ key, version, value, isDeletion, replied }: AcknowledgedWrite): string {
  const subject = isDeletion ? `the deletion of ${key}` : `'${value}' for ${key}`;
  return `${subject} was acknowledged at tick ${replied.event.tick} as ${formatVersion(version)}`;
}
