/** Helpers for trace checkers: extract client writes from a trace, and compare their versions. */

import type { Key } from '../../base/model/ids.ts';
import type { Version } from '../../base/model/version.ts';
import type { IndexedEvent } from '../../check/trace/trace-index.ts';
import { formatVersion } from '../../sim/trace/format/name.ts';
import type { Decision, StoreRequest, StoreTrace } from './store-trace.ts';

/** A write that was acknowledged to its client. Excludes sloppy-quorum writes, which are not durable. */
export interface AcknowledgedWrite {
  readonly key: Key;
  readonly version: Version;
  /** Null for a deletion. */
  readonly value: string | null;
  readonly isDeletion: boolean;
  /** All events of the request. The next three are those that make it an acknowledged write. */
  readonly request: StoreRequest;
  readonly requested: IndexedEvent;
  readonly decision: Decision;
  readonly replied: IndexedEvent;
}

/** Returns the acknowledged writes in reply order, and the count of those left out for lack of a version. */
export function findAcknowledgedWrites(trace: StoreTrace): {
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
    const decision = request.decided.find(({ note }) => note.success && note.version !== undefined);
    if (decision?.note.version === undefined) {
      unversionedCount += 1;
      continue;
    }
    const { version, value } = decision.note;
    const isDeletion = value === null;
    writes.push({ key: operation.key, version, value, isDeletion, request, requested, decision, replied });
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

/** Maps each version of a key to the request that wrote it, as coordinators and replicas recorded it. */
export class RequestsByVersion {
  readonly #requests = new Map<string, StoreRequest>();

  constructor(trace: StoreTrace) {
    for (const request of trace.requests.values()) {
      for (const { note } of [...request.replicaResults, ...request.decided]) {
        if (note.verb === 'read' || note.version === undefined) continue;
        const id = toMapKey(note.key, note.version);
        if (!this.#requests.has(id)) this.#requests.set(id, request);
      }
    }
  }

  find(key: Key, version: Version): StoreRequest | undefined {
    return this.#requests.get(toMapKey(key, version));
  }
}

function toMapKey(key: Key, version: Version): string {
  return `${formatVersion(version)} ${key}`;
}

/** Sort comparator, oldest version first. Repeats the store's logic, to keep the checkers independent. */
export function compareVersions(a: Version, b: Version): number {
  return (
    a.counter - b.counter ||
    a.writer - b.writer ||
    a.incarnation - b.incarnation ||
    Number(a.expired === true) - Number(b.expired === true)
  );
}
