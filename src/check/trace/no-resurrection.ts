import type { Key } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import { count } from '../../lib/words.ts';
import type { RareEvent, SurveyedRecord } from '../../trace/event.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided, vacuous } from '../verdict.ts';
import type { Copy } from './survey.ts';
import { findCopiesByKey, toSurveyEvent } from './survey.ts';
import type { RequestEvents, TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import type { AcknowledgedWrite } from './writes.ts';
import { compareVersions, findAcknowledgedWrites, formatVersion, newestWriteByKey } from './writes.ts';

/**
 * Deleted values stay deleted. A key counts as deleted if its newest write, by version, is an acknowledged deletion or the
 * end of an expired value. At the end no running node has a value of such a key. No read returned one either, if it was
 * requested after the end of all faults and after the deletion was acknowledged.
 *
 * A newer write that reached at least one replica, acknowledged or not, restores the key legitimately. So does a copy with
 * a newer version, unless all writes of its value had ended before the deletion was requested. Without an end of faults
 * only the final state is checked.
 */
export function checkNoResurrection(trace: TraceIndex): Judgement {
  const deletions = findDeletedKeys(trace);
  return { verdict: judge(trace, deletions), seen: count(deletions.size, 'deleted key') };
}

/** A deletion or expiry, after which no older version of the key may remain. */
interface Deletion {
  readonly version: Version;
  /** How the trace shows it, as the beginning of a sentence. */
  readonly description: string;
  readonly events: readonly RareEvent[];
  /**
   * Position of its request: writes that had ended before are deleted. Undefined if no client requested the
   * deletion.
   */
  readonly requestedPosition: number | undefined;
  /** Reads that were requested after this position must not return a value. */
  readonly readableUntilPosition: number;
}

function judge(trace: TraceIndex, deletions: ReadonlyMap<Key, Deletion>): Verdict<TraceWitness> {
  if (trace.surveys.length === 0) return undecided('no live node was surveyed at the end');
  if (deletions.size === 0) return vacuous('no key was deleted for good');
  const copies = findCopiesByKey(trace);
  for (const [key, deletion] of deletions) {
    const copy = (copies.get(key) ?? []).find(({ record }) => record.value !== null);
    if (copy !== undefined) return broken(createCopyWitness(deletion, copy));
  }
  for (const request of trace.requests.values()) {
    const witness = findReadWitness(trace, deletions, request);
    if (witness !== undefined) return broken(witness);
  }
  return holds;
}

/** Keys whose newest applied version is an acknowledged deletion, or the end of an expired value. */
function findDeletedKeys(trace: TraceIndex): ReadonlyMap<Key, Deletion> {
  const newestWrites = newestWriteByKey(findAcknowledgedWrites(trace).writes);
  const deletions = new Map<Key, Deletion>();
  for (const [key, write] of newestWrites) if (write.isDeletion) deletions.set(key, toDeletion(write));
  for (const [key, expiry] of [...findReadExpiries(trace), ...findNotedExpiries(trace)]) {
    const latestWrite = deletions.get(key) ?? newestWrites.get(key);
    if (latestWrite === undefined || compareVersions(expiry.version, latestWrite.version) > 0)
      deletions.set(key, expiry);
  }
  for (const { judged } of trace.requests.values()) {
    for (const { note } of judged) {
      const deletion = deletions.get(note.key);
      if (deletion === undefined || note.verb === 'read' || !note.success || note.version === undefined)
        continue;
      if (compareVersions(note.version, deletion.version) > 0) deletions.delete(note.key);
    }
  }
  for (const [key, copies] of findCopiesByKey(trace)) {
    const deletion = deletions.get(key);
    const isNewer = ({ record }: Copy) =>
      deletion !== undefined &&
      compareVersions(record.version, deletion.version) > 0 &&
      !wasDeleted(trace, record, deletion);
    if (copies.some(isNewer)) deletions.delete(key);
  }
  return deletions;
}

/** Whether the value was only written by operations that had ended when the deletion was requested. */
function wasDeleted(
  { requests }: TraceIndex,
  { key, value }: SurveyedRecord,
  { requestedPosition }: Deletion,
): boolean {
  if (value === null || requestedPosition === undefined) return false;
  const writers = [...requests.values()].filter(({ requested: [requested] }) => {
    if (requested === undefined) return false;
    const { operation, expected } = requested.event;
    return operation.kind !== 'read' && operation.key === key && expected === value;
  });
  const hasEnded = ({ requested: [requested], replied: [reply] }: RequestEvents) =>
    reply !== undefined &&
    requested?.event.operation.sloppy !== true &&
    reply.event.outcome.kind !== 'unknown' &&
    reply.position < requestedPosition;
  return writers.length > 0 && writers.every(hasEnded);
}

function toDeletion(write: AcknowledgedWrite): Deletion {
  const { key, version, requested, replied } = write;
  return {
    version,
    description: `the deletion of ${key} was acknowledged at tick ${replied.event.tick} as ${formatVersion(version)}`,
    events: [requested.event, replied.event],
    requestedPosition: requested.position,
    readableUntilPosition: replied.position,
  };
}

/** Expired values whose tombstone the primary replica noted. */
function findNotedExpiries({ expiredRecords }: TraceIndex): readonly (readonly [Key, Deletion])[] {
  return expiredRecords.map(({ event, note: { key, version } }) => [
    key,
    {
      version,
      description: `${key} expired at tick ${event.tick} as ${formatVersion(version)}`,
      events: [event],
      requestedPosition: undefined,
      // The other replicas learn of it later, without a guaranteed time.
      readableUntilPosition: Number.MAX_SAFE_INTEGER,
    },
  ]);
}

/** Values whose expiry was reported to a client: before that, a quorum had the tombstone. */
function findReadExpiries({ requests }: TraceIndex): readonly (readonly [Key, Deletion])[] {
  const expiries: [Key, Deletion][] = [];
  for (const { decided, replied } of requests.values()) {
    const [reply] = replied;
    const decision = decided.at(-1);
    const version = decision?.note.version;
    if (reply === undefined || decision?.note.verb !== 'read' || version?.expired !== true) continue;
    expiries.push([
      decision.note.key,
      {
        version,
        description: `a read at tick ${reply.event.tick} found ${decision.note.key} expired as ${formatVersion(version)}`,
        events: [decision.event, reply.event],
        requestedPosition: undefined,
        readableUntilPosition: reply.position,
      },
    ]);
  }
  return expiries;
}

function createCopyWitness(deletion: Deletion, copy: Copy): TraceWitness {
  const { value, version } = copy.record;
  return {
    kind: 'a deleted key alive at the end',
    why: `${deletion.description}, and at the end node ${copy.node} holds '${value}' as ${formatVersion(version)}`,
    events: [...deletion.events, toSurveyEvent(copy)],
  };
}

function findReadWitness(
  { healed }: TraceIndex,
  deletions: ReadonlyMap<Key, Deletion>,
  { requested: [requested], decided: [decision], replied: [reply] }: RequestEvents,
): TraceWitness | undefined {
  if (healed === undefined || requested === undefined || reply?.event.outcome.kind !== 'ok') return undefined;
  const { operation } = requested.event;
  const deletion = deletions.get(operation.key);
  if (operation.kind !== 'read' || deletion === undefined || reply.event.outcome.value === null)
    return undefined;
  if (requested.position < Math.max(healed.position, deletion.readableUntilPosition)) return undefined;
  return {
    kind: 'a read of a deleted key',
    why: `${deletion.description}, and a read at tick ${requested.event.tick} returned '${reply.event.outcome.value}'`,
    events: [
      ...deletion.events,
      ...[healed, requested].map(({ event }) => event),
      ...(decision === undefined ? [] : [decision.event]),
      reply.event,
    ],
  };
}
