import { formatCount } from '../../base/lib/words.ts';
import type { Key } from '../../base/model/ids.ts';
import type { Version } from '../../base/model/version.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, undecided, type Verdict, vacuous } from '../../check/verdict.ts';
import type { PlacedRecord, RareEvent } from '../../sim/trace/event.ts';
import { formatVersion } from '../../sim/trace/format/name.ts';
import { type FinalCopy, findCopiesByKey, toFinalStateEvent } from './final-copies.ts';
import { isRetry, type StoreRequest, type StoreTrace } from './store-trace.ts';
import type { AcknowledgedWrite } from './writes.ts';
import { compareVersions, findAcknowledgedWrites, newestWriteByKey } from './writes.ts';

/**
 * Checks that deleted values stay deleted. A key counts as deleted if its newest version is an acknowledged
 * delete or a TTL expiry. No live node may have a value for such a key at the end of the run, and no read may
 * return one once all faults have healed and the delete is acknowledged.
 *
 * A newer write that reached any replica, acknowledged or not, legitimately recreates the key. So does a
 * final record with a newer version, unless every write of its value finished before the delete was
 * requested.
 */
export function checkNoResurrection(trace: StoreTrace): Judgement {
  const deletions = findDeletions(trace);
  return { verdict: checkDeletions(trace, deletions), seen: formatCount(deletions.size, 'deleted key') };
}

/** A delete or expiry, after which no older version of the key may survive. */
interface Deletion {
  readonly version: Version;
  /** Describes the deletion, as the first half of an error message. */
  readonly description: string;
  readonly events: readonly RareEvent[];
  /** Trace position of the delete request. Undefined for an expiry. */
  readonly requestedPosition: number | undefined;
  /** Reads requested after this trace position must not return a value. */
  readonly readableUntilPosition: number;
}

function checkDeletions(trace: StoreTrace, deletions: ReadonlyMap<Key, Deletion>): Verdict<TraceWitness> {
  if (trace.finalStates.length === 0) return undecided('no live node reported its state at the end');
  if (deletions.size === 0) return vacuous('no key was deleted for good');
  const copies = findCopiesByKey(trace);
  for (const [key, deletion] of deletions) {
    const copy = (copies.get(key) ?? []).find(({ record }) => record.value !== null);
    if (copy !== undefined) return broken(createCopyWitness(deletion, copy));
  }
  for (const request of trace.requests.values()) {
    const witness = findResurrectedRead(trace, deletions, request);
    if (witness !== undefined) return broken(witness);
  }
  return holds;
}

/** Returns the keys that must stay deleted, each with its deletion. */
function findDeletions(trace: StoreTrace): ReadonlyMap<Key, Deletion> {
  const newestWrites = newestWriteByKey(findAcknowledgedWrites(trace).writes);
  const deletions = new Map<Key, Deletion>();
  for (const [key, write] of newestWrites) if (write.isDeletion) deletions.set(key, toDeletion(write));
  for (const [key, expiry] of [...findReadExpiries(trace), ...findReplicaExpiries(trace)]) {
    const latestChange = deletions.get(key) ?? newestWrites.get(key);
    if (latestChange === undefined || compareVersions(expiry.version, latestChange.version) > 0)
      deletions.set(key, expiry);
  }
  dropRewrittenKeys(deletions, trace);
  dropKeysWithNewerCopy(deletions, trace);
  return deletions;
}

/** Drops the keys that any replica overwrote with a newer version. A late first attempt may do that if its retry has not. */
function dropRewrittenKeys(deletions: Map<Key, Deletion>, { requests, repeats }: StoreTrace): void {
  const lateAttempts = repeats.values().filter((repeat) => !isRetry(repeat));
  for (const { replicaResults } of [...requests.values(), ...lateAttempts]) {
    for (const { note } of replicaResults) {
      const deletion = deletions.get(note.key);
      if (deletion === undefined || note.verb === 'read' || !note.success || note.version === undefined)
        continue;
      if (compareVersions(note.version, deletion.version) > 0) deletions.delete(note.key);
    }
  }
}

/** Drops the keys that have a newer final record, unless that record is an old value under a new version. */
function dropKeysWithNewerCopy(deletions: Map<Key, Deletion>, trace: StoreTrace): void {
  for (const [key, copies] of findCopiesByKey(trace)) {
    const deletion = deletions.get(key);
    if (deletion === undefined) continue;
    const isNewer = ({ record }: FinalCopy) =>
      compareVersions(record.version, deletion.version) > 0 && !isOldValue(trace, record, deletion);
    if (copies.some(isNewer)) deletions.delete(key);
  }
}

/** Returns true if every write of the record's value finished before the delete was requested. */
function isOldValue(
  { requests }: StoreTrace,
  { key, value }: PlacedRecord,
  { requestedPosition }: Deletion,
): boolean {
  if (value === null || requestedPosition === undefined) return false;
  const writers = [...requests.values()].filter(({ requested }) => {
    const event = requested[0]?.event;
    // For a write, the event's `expected` field holds the value to be written.
    return event?.operation.key === key && event.operation.kind !== 'read' && event.expected === value;
  });
  // A sloppy-quorum write never counts as finished, because a node that stood in for a replica may deliver it
  // at any later time. A write with an unknown outcome may also still take effect.
  const hasEnded = ({ requested, replied: [reply] }: StoreRequest) =>
    reply !== undefined &&
    requested[0]?.event.operation.sloppy !== true &&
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

/** Returns the expiries that primary replicas recorded in the trace. */
function findReplicaExpiries({ expiredRecords }: StoreTrace): readonly (readonly [Key, Deletion])[] {
  return expiredRecords.map(({ event, note: { key, version } }) => [
    key,
    {
      version,
      description: `${key} expired at tick ${event.tick} as ${formatVersion(version)}`,
      events: [event],
      requestedPosition: undefined,
      // There is no bound on when the other replicas learn of the expiry, so reads are not checked.
      readableUntilPosition: Number.MAX_SAFE_INTEGER,
    },
  ]);
}

/** Returns the expiries that a read reported to a client. By then a quorum had stored the tombstone. */
function findReadExpiries({ requests }: StoreTrace): readonly (readonly [Key, Deletion])[] {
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

function createCopyWitness(deletion: Deletion, copy: FinalCopy): TraceWitness {
  const { value, version } = copy.record;
  return {
    kind: 'a deleted key alive at the end',
    why: `${deletion.description}, and at the end node ${copy.node} holds '${value}' as ${formatVersion(version)}`,
    events: [...deletion.events, toFinalStateEvent(copy)],
  };
}

/** Returns a witness if this request is a read that returned a value for a deleted key. */
function findResurrectedRead(
  { healed }: StoreTrace,
  deletions: ReadonlyMap<Key, Deletion>,
  { requested: [request], decided: [decision], replied: [reply] }: StoreRequest,
): TraceWitness | undefined {
  if (request?.event.operation.kind !== 'read' || reply?.event.outcome.kind !== 'ok') return undefined;
  const { value } = reply.event.outcome;
  const deletion = deletions.get(request.event.operation.key);
  if (value === null || deletion === undefined || healed === undefined) return undefined;
  // The old value is allowed until faults have healed and the deletion is acknowledged.
  if (request.position < Math.max(healed.position, deletion.readableUntilPosition)) return undefined;
  const readEvents = [healed, request, decision, reply].flatMap((indexed) => indexed?.event ?? []);
  return {
    kind: 'a read of a deleted key',
    why: `${deletion.description}, and a read at tick ${request.event.tick} returned '${value}'`,
    events: [...deletion.events, ...readEvents],
  };
}
