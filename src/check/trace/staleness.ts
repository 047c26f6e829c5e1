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
   * Number of ticks for which the returned value may have been outdated when the read was requested. 0: no read
   * may be stale.
   */
  readonly maxAgeTicks: number;
}

/** An acknowledged write. Unlike `AcknowledgedWrite`, it may be sloppy: counted with hints for absent replicas. */
interface CompletedWrite {
  readonly request: RequestEvents;
  readonly version: Version;
  readonly value: string | null;
  readonly replyPosition: number;
  readonly replyTick: number;
  readonly expires: boolean;
}

/** A read that returned a value which was outdated when it was requested. */
interface StaleRead {
  readonly read: RequestEvents;
  /** The first write that outdated the returned value. */
  readonly write: CompletedWrite;
  readonly ageTicks: number;
}

/**
 * Limits the age of stale reads: a read is stale if it returns an older value than a write that was
 * acknowledged before the read was requested. Its age is the time since the first such write. An expired value
 * counts as written until a read reports that it is gone. A deletion whose client got no reply is identified by
 * its tombstone, or by the purge of that.
 * Requires that coordinators note the decided versions.
 */
export function checkStaleness(trace: TraceIndex, { maxAgeTicks }: StalenessOptions): Judgement {
  const { reads, stale: staleReads } = measureStaleness(trace);
  if (reads === 0) return { verdict: undecided('no read was answered'), seen: '' };
  const oldestRead = staleReads.reduce<StaleRead | undefined>(
    (oldest, staleRead) =>
      oldest === undefined || staleRead.ageTicks > oldest.ageTicks ? staleRead : oldest,
    undefined,
  );
  const seen = `${count(reads, 'read')}, ${staleReads.length} stale${oldestRead === undefined ? '' : `, the oldest by ${count(oldestRead.ageTicks, 'tick')}`}`;
  const isTooOld = oldestRead !== undefined && (maxAgeTicks === 0 || oldestRead.ageTicks > maxAgeTicks);
  return { verdict: isTooOld ? broken(createWitness(oldestRead)) : holds, seen };
}

/** The number of completed reads, and those that returned outdated values. */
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
    const decided = request.decided.find(({ note }) => note.success)?.note;
    if (operation === undefined || operation.kind === 'read') continue;
    if (replied?.event.outcome.kind !== 'ok' || decided?.version === undefined) continue;
    const expires = 'ttl' in operation && operation.ttl !== undefined;
    const { version, value } = decided;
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

function findStaleRead(
  read: RequestEvents,
  writes: ReadonlyMap<Key, readonly CompletedWrite[]>,
  { purgedTombstones }: TraceIndex,
): StaleRead | undefined {
  const [requested] = read.requested;
  const decision = read.decided.at(-1);
  if (requested === undefined || decision === undefined) return undefined;
  const decided = decision.note;
  const keyWrites = writes.get(decided.key) ?? [];
  const version = decided.version ?? keyWrites.find(({ value }) => value === decided.value)?.version;
  // Without a version, the trace does not show which write the read returned.
  if (version === undefined && decided.value !== null) return undefined;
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
  if (decided.value === null) {
    const wasPurged = purgedTombstones.some(
      ({ position, note }) =>
        position < decision.position &&
        note.key === decided.key &&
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
  const decision = read.decided.at(-1)?.note;
  return {
    kind: 'a stale read',
    why: `operation ${read.id} (read of ${decision?.key}) answered '${decision?.value}', which was outdated for ${count(ageTicks, 'tick')} by operation ${write.request.id}`,
    events: [...write.request.replied, ...read.requested, ...read.decided, ...read.replied].map(
      ({ event }) => event,
    ),
  };
}
