import type { Key, NodeId } from './ids.ts';

/**
 * Identifies one write of one key; versions are totally ordered. The writer is the coordinator, with its
 * incarnation. A coordinator never uses a counter twice, so no two writes of a key share a version.
 *
 * The tombstone of an expired value has the version of its write with `expired`: newer than that write, but
 * older than every later one, so it deletes nothing else.
 */
export interface Version {
  readonly counter: number;
  readonly writer: NodeId;
  readonly incarnation: number;
  readonly expired?: true;
}

/** Below 0 if `a` is older, above 0 if it is newer, and 0 only for the same write. */
export function compareVersion(a: Version, b: Version): number {
  if (a.counter !== b.counter) return a.counter - b.counter;
  if (a.writer !== b.writer) return a.writer - b.writer;
  if (a.incarnation !== b.incarnation) return a.incarnation - b.incarnation;
  return Number(a.expired === true) - Number(b.expired === true);
}

/** `640@4.1` is counter 640 of node 4 in its first incarnation. A `+` follows for the tombstone of an expired value. */
export function formatVersion(version: Version): string {
  return `${version.counter}@${version.writer}.${version.incarnation}${version.expired === true ? '+' : ''}`;
}

/** One key in one version. */
export interface KeyVersion {
  readonly key: Key;
  readonly version: Version;
}

/** The keys that have a version, with that version. */
export function listVersions(
  keys: readonly Key[],
  getVersion: (key: Key) => Version | undefined,
): readonly KeyVersion[] {
  return keys.flatMap((key) => {
    const version = getVersion(key);
    return version === undefined ? [] : [{ key, version }];
  });
}
