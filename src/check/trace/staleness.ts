import type { Key } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import { count } from '../../lib/words.ts';
import { addToList } from '../collections.ts';
import { broken, holds, undecided } from '../verdict.ts';
import type { RequestEvents, TraceIndex } from './trace-index.ts';
import { getReadValue } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import { compareVersions } from './writes.ts';

export interface StalenessOptions {
  /**
   * How many ticks out of date a returned value may be when the read is requested. 0 forbids all stale reads.
   */
  readonly maxAgeTicks: number;
}

/** An acknowledged write. Unlike `AcknowledgedWrite`, this includes sloppy-quorum writes. */
interface CompletedWrite {
  readonly request: RequestEvents;
  readonly version: Version;
  readonly value: string | null;
  readonly replyPosition: number;
  readonly replyTick: number;
  /** True if the write has a TTL. */
  readonly expires: boolean;
}

/** A read that returned a value that was already out of date when the read was requested. */
interface StaleRead {
  readonly read: RequestEvents;
  /** The first acknowledged write that superseded the returned value. */
  readonly write: CompletedWrite;
  readonly ageTicks: number;
}

/**
 * Checks bounded staleness. A read is stale if it returns an older version than a write that was acknowledged
 * before the read was requested. Its age is the time from the first such acknowledgment to the request.
 * Finding no value is not stale if the key may have been deleted or may have expired.
 *
 * Needs the versions in the coordinators' notes.
 */
export function checkStaleness(trace: TraceIndex, { maxAgeTicks }: StalenessOptions): Judgement {
  const { reads: readCount, stale: staleReads } = measureStaleness(trace);
  if (readCount === 0) return { verdict: undecided('no read was answered'), seen: '' };
  const oldestRead = staleReads.reduce<StaleRead | undefined>(
    (oldest, staleRead) =>
      oldest === undefined || staleRead.ageTicks > oldest.ageTicks ? staleRead : oldest,
    undefined,
  );
  const oldestText = oldestRead === undefined ? '' : `, the oldest by ${count(oldestRead.ageTicks, 'tick')}`;
  const seen = `${count(readCount, 'read')}, ${staleReads.length} stale${oldestText}`;
  // A stale read requested in the same tick as the write's acknowledgment has age 0, so the limit 0 needs a
  // case of its own.
  const isTooOld = oldestRead !== undefined && (maxAgeTicks === 0 || oldestRead.ageTicks > maxAgeTicks);
  return { verdict: isTooOld ? broken(createWitness(oldestRead)) : holds, seen };
}

/** Returns the number of answered reads, and the stale reads among them. */
export function measureStaleness(trace: TraceIndex): {
  readonly reads: number;
  readonly stale: readonly StaleRead[];
} {
  const writes = collectWrites(trace);
  let reads = 0;
  const stale: StaleRead[] = [];
  for (const read of trace.requests.values()) {
    if (read.requested[0]?.event.operation.kind !== 'read') continue;
    const outcome = read.replied[0]?.event.outcome;
    if (outcome === undefined || getReadValue(outcome) === undefined) continue;
    reads += 1;
    const staleRead = findStaleRead(read, writes, trace);
    if (staleRead !== undefined) stale.push(staleRead);
  }
  return { reads, stale };
}

function collectWrites(trace: TraceIndex): ReadonlyMap<Key, readonly CompletedWrite[]> {
  const writes = new Map<Key, CompletedWrite[]>();
  for (const request of trace.requests.values()) {
    const operation = request.requested[0]?.event.operation;
    const replied = request.replied[0];
    const writeNote = request.decided.find(({ note }) => note.success)?.note;
    if (operation === undefined || operation.kind === 'read') continue;
    if (replied?.event.outcome.kind !== 'ok' || writeNote?.version === undefined) continue;
    const expires = 'ttl' in operation && operation.ttl !== undefined;
    const { version, value } = writeNote;
    const { position, event } = replied;
    addToList(writes, operation.key, {
      request,
      version,
      value,
      replyPosition: position,
      replyTick: event.tick,
      expires,
    });
  }
  return writes;
}

/** Returns the details if `read` is stale, and undefined if it is fresh or the trace cannot tell. */
function findStaleRead(
  read: RequestEvents,
  writes: ReadonlyMap<Key, readonly CompletedWrite[]>,
  { purgedTombstones }: TraceIndex,
): StaleRead | undefined {
  const [requested] = read.requested;
  // The coordinator's last note on the request says which value and version the read returned.
  const decided = read.decided.at(-1);
  if (requested === undefined || decided === undefined) return undefined;
  const { note: readNote, position: readNotePosition } = decided;
  const keyWrites = writes.get(readNote.key) ?? [];
  // If the note has no version, identify the write by its value.
  const version = readNote.version ?? keyWrites.find(({ value }) => value === readNote.value)?.version;
  // Without a version, there is no telling which write the read saw.
  if (version === undefined && readNote.value !== null) return undefined;
  const newerWrites = keyWrites.filter(
    (write) =>
      write.replyPosition < requested.position &&
      (version === undefined || compareVersions(write.version, version) > 0),
  );
  const newestWrite = newerWrites.reduce<CompletedWrite | undefined>(
    (newest, write) =>
      newest === undefined || compareVersions(write.version, newest.version) > 0 ? write : newest,
    undefined,
  );
  if (newestWrite === undefined) return undefined;
  // The read found nothing. That is correct after a delete, an expiry, or the purge of a newer tombstone.
  if (readNote.value === null) {
    const wasPurged = purgedTombstones.some(
      ({ position, note }) =>
        position < readNotePosition &&
        note.key === readNote.key &&
        compareVersions(note.version, newestWrite.version) > 0,
    );
    if (newestWrite.value === null || newestWrite.expires || wasPurged) return undefined;
  }
  const outdatingWrite = newerWrites.reduce((earliestWrite, nextWrite) =>
    nextWrite.replyPosition < earliestWrite.replyPosition ? nextWrite : earliestWrite,
  );
  return { read, write: outdatingWrite, ageTicks: requested.event.tick - outdatingWrite.replyTick };
}

function createWitness({ read, write, ageTicks }: StaleRead): TraceWitness {
  const readNote = read.decided.at(-1)?.note;
  return {
    kind: 'a stale read',
    why: `operation ${read.id} (read of ${readNote?.key}) answered '${readNote?.value}', which was outdated for ${count(ageTicks, 'tick')} by operation ${write.request.id}`,
    events: [...write.request.replied, ...read.requested, ...read.decided, ...read.replied].map(
      ({ event }) => event,
    ),
  };
}
