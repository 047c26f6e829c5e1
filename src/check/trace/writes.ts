/** Helpers for trace checkers: extract client writes from a trace, and compare and format their versions. */
import type { Key } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import type { IndexedEvent, IndexedNote, RequestEvents, TraceIndex } from './trace-index.ts';

/**
 * A write that was acknowledged to its client. Excludes sloppy-quorum writes, which promise no durability.
 */
export interface AcknowledgedWrite {
  readonly key: Key;
  readonly version: Version;
  /** Null for a deletion. */
  readonly value: string | null;
  readonly isDeletion: boolean;
  readonly request: RequestEvents;
  readonly requested: IndexedEvent;
  readonly decided: IndexedNote<'operation-decided'>;
  readonly replied: IndexedEvent;
}

/**
 * Returns the acknowledged writes in reply order, and the count of those left out because the trace lacks
 * their version.
 */
export function findAcknowledgedWrites(trace: TraceIndex): {
  readonly writes: readonly AcknowledgedWrite[];
  readonly unversionedCount: number;
} {
  const writes: AcknowledgedWrite[] = [];
  let unversionedCount = 0;
  for (const request of trace.requests.values()) {
    const requested = request.requested[0];
    const replied = request.replied[0];
    if (requested === undefined || replied?.event.outcome.kind !== 'ok') continue;
    const { operation } = requested.event;
    if (operation.kind === 'read' || operation.sloppy === true) continue;
    const decided = request.decided.find(({ note }) => note.success && note.version !== undefined);
    if (decided?.note.version === undefined) {
      unversionedCount += 1;
      continue;
    }
    const { version, value } = decided.note;
    const isDeletion = value === null;
    writes.push({ key: operation.key, version, value, isDeletion, request, requested, decided, replied });
  }
  writes.sort((a, b) => a.replied.position - b.replied.position);
  return { writes, unversionedCount };
}

/** Returns, for each key, the write with the highest version. */
export function newestWriteByKey(writes: readonly AcknowledgedWrite[]): ReadonlyMap<Key, AcknowledgedWrite> {
  const newest = new Map<Key, AcknowledgedWrite>();
  for (const write of writes) {
    const newestWrite = newest.get(write.key);
    if (newestWrite === undefined || compareVersions(write.version, newestWrite.version) > 0)
      newest.set(write.key, write);
  }
  return newest;
}

/**
 * Maps each version of a key to the request that wrote it, according to the notes of coordinators and
 * replicas.
 */
export class RequestsByVersion {
  readonly #requests = new Map<string, RequestEvents>();

  constructor(trace: TraceIndex) {
    for (const request of trace.requests.values()) {
      for (const { note } of [...request.judged, ...request.decided]) {
        if (note.verb === 'read' || note.version === undefined) continue;
        const id = formatWriteKey(note.key, note.version);
        if (!this.#requests.has(id)) this.#requests.set(id, request);
      }
    }
  }

  find(key: Key, version: Version): RequestEvents | undefined {
    return this.#requests.get(formatWriteKey(key, version));
  }
}

function formatWriteKey(key: Key, version: Version): string {
  return `${formatVersion(version)} ${key}`;
}

/**
 * Sort comparator for versions, oldest first. Duplicates the store's logic on purpose, to keep the checkers
 * independent.
 */
export function compareVersions(a: Version, b: Version): number {
  return (
    a.counter - b.counter ||
    a.writer - b.writer ||
    a.incarnation - b.incarnation ||
    Number(a.expired === true) - Number(b.expired === true)
  );
}

/**
 * Formats a version as `12@n3.1`: counter, writer and the writer's incarnation (boot number). A trailing `+`
 * marks the tombstone of an expired value. Distinct versions give distinct strings, so the result can serve
 * as a map key.
 */
export function formatVersion({ counter, writer, incarnation, expired }: Version): string {
  return `${counter}@n${writer}.${incarnation}${expired === true ? '+' : ''}`;
}
