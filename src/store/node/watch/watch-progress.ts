import type { Key } from '../../../base/model/ids.ts';
import { compareVersion, type KeyVersion, type Version } from '../../../base/model/version.ts';
import type { WatchPosition } from '../../../base/model/watch-event.ts';

interface ReportedVersion {
  readonly version: Version;
  readonly isDeletion: boolean;
}

/**
 * The last version that a `Watch` has reported for each key, used to suppress duplicate events. Beyond
 * `capacity` keys, the least recently reported key is forgotten.
 */
export class ReportedVersions {
  readonly #capacity: number;
  readonly #versions = new Map<Key, ReportedVersion>();

  constructor(capacity: number, alreadyReported: readonly KeyVersion[]) {
    this.#capacity = capacity;
    for (const { key, version } of alreadyReported) this.add(key, version);
  }

  /** Returns whether the last event for the key was a value rather than a deletion. */
  hasValue(key: Key): boolean {
    return this.#versions.get(key)?.isDeletion === false;
  }

  /** Returns whether this version or a newer one has been reported. */
  has(key: Key, version: Version): boolean {
    const reported = this.#versions.get(key);
    return reported !== undefined && compareVersion(reported.version, version) >= 0;
  }

  add(key: Key, version: Version, isDeletion = false): void {
    // Delete first, so that the key moves to the end of the map's iteration order.
    this.#versions.delete(key);
    this.#versions.set(key, { version, isDeletion });
    if (this.#versions.size <= this.#capacity) return;
    const [oldestKey] = this.#versions.keys();
    if (oldestKey !== undefined) this.#versions.delete(oldestKey);
  }

  /** Merges in the versions that another watch has reported. */
  addAll(other: ReportedVersions): void {
    for (const [key, { version, isDeletion }] of other.#versions)
      if (!this.has(key, version)) this.add(key, version, isDeletion);
  }

  /** Forgets a key that no longer has a record. */
  delete(key: Key): void {
    this.#versions.delete(key);
  }
}

/** A watch position that can be sent to the client once all keys that changed before it are reported. */
export class Checkpoint {
  readonly position: WatchPosition;
  readonly #unreportedKeys: Set<Key>;

  constructor(position: WatchPosition, unreportedKeys: Iterable<Key>) {
    this.position = position;
    this.#unreportedKeys = new Set(unreportedKeys);
  }

  markReported(key: Key): void {
    this.#unreportedKeys.delete(key);
  }

  get isReached(): boolean {
    return this.#unreportedKeys.size === 0;
  }
}
