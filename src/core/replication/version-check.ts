import type { StoredRecord } from '../record.ts';
import type { KeyVersion, Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import type { RecordStore } from './record-store.ts';

/** The purge floors of a replica, below which purged versions must not be stored again. */
export interface PurgeGuard {
  /** The purge floor for a key that is not held: nothing at or below it may be stored. */
  readonly getFloor: (entry: KeyVersion) => Version | undefined;
}

/** For nodes that never purge. */
export const NO_PURGE_GUARD: PurgeGuard = { getFloor: () => undefined };

/** The versions of one key at a replica that decide whether a certain version may be stored. */
export interface KnownVersions {
  /** The newest record, even if it is not durable yet. */
  readonly held: StoredRecord | undefined;
  /** Set if the replica holds no record, and the version in question may have been purged. */
  readonly floor?: Version | undefined;
  /** The highest ballot that was promised for the key. */
  readonly promised: Version | undefined;
}

/** @param promised the ballot that binds the replica for this key */
export function findKnownVersions(
  entry: KeyVersion,
  store: RecordStore,
  purgeGuard: PurgeGuard,
  promised: Version | undefined,
): KnownVersions {
  const held = store.newest(entry.key);
  return { held, floor: held === undefined ? purgeGuard.getFloor(entry) : undefined, promised };
}

/**
 * Whether a replica may store a version.
 *
 * `held`: it holds this version. `storable`: it may store it. `superseded`: it holds or has purged a newer version
 * and has promised no ballot, so it can acknowledge every lower version. `blocked-by-promise`: it has promised a
 * higher ballot, or has a newer version and any promise. A proposer may know of neither, so the replica acknowledges
 * nothing that it does not hold.
 */
type VersionCheck = 'held' | 'storable' | 'superseded' | 'blocked-by-promise';

export function checkVersion(version: Version, { held, floor, promised }: KnownVersions): VersionCheck {
  const order = held !== undefined ? compareVersion(version, held.version) : floor === undefined ? 1 : -1;
  if (order === 0) return 'held';
  if (promised !== undefined && (order < 0 || compareVersion(version, promised) < 0))
    return 'blocked-by-promise';
  return order < 0 ? 'superseded' : 'storable';
}

/** The highest version or ballot that the replica knows of the key, for a version that is superseded or blocked. */
export function highestKnownVersion({ held, floor, promised }: KnownVersions): Version | undefined {
  const newest = held?.version ?? floor;
  if (newest === undefined || promised === undefined) return newest ?? promised;
  return compareVersion(newest, promised) > 0 ? newest : promised;
}
