import type { Key, NodeId } from './ids.ts';

/**
 * Identifies one write of a key. Versions are totally ordered by their fields, in the order below. `writer`
 * is the coordinator, and `incarnation` is its boot count; one incarnation never reuses a counter, so
 * versions are unique. Consensus ballots use the same type.
 *
 * The tombstone of an expired value has that value's version with `expired` set. It sorts just above the
 * value and below every later write.
 */
export interface Version {
  readonly counter: number;
  readonly writer: NodeId;
  readonly incarnation: number;
  readonly expired?: true;
}

/** Returns a negative number if `a` is older than `b`, a positive one if it is newer, and 0 if equal. */
export function compareVersion(a: Version, b: Version): number {
  if (a.counter !== b.counter) return a.counter - b.counter;
  if (a.writer !== b.writer) return a.writer - b.writer;
  if (a.incarnation !== b.incarnation) return a.incarnation - b.incarnation;
  return Number(a.expired === true) - Number(b.expired === true);
}

/** Formats a version as `counter@writer.incarnation`, such as `640@4.1`, followed by `+` if `expired`. */
export function formatVersion(version: Version): string {
  return `${version.counter}@${version.writer}.${version.incarnation}${version.expired === true ? '+' : ''}`;
}

/** A key with one of its versions. */
export interface KeyVersion {
  readonly key: Key;
  readonly version: Version;
}

/** Pairs each key with its version, skipping keys for which `getVersion` returns undefined. */
export function listVersions(
  keys: readonly Key[],
  getVersion: (key: Key) => Version | undefined,
): readonly KeyVersion[] {
  // Not `flatMap`, which is several times slower. A ring change lists millions of keys.
  const entries: KeyVersion[] = [];
  for (const key of keys) {
    const version = getVersion(key);
    if (version !== undefined) entries.push({ key, version });
  }
  return entries;
}
