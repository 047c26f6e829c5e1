import type { Key } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { compareVersion, type Version } from '../../base/model/version.ts';
import { findMax } from '../../check/collections.ts';
import type { KeyFate, KeyWatch } from './key-watch.ts';
import type { Survey } from './survey.ts';

type Write = Pick<StoredRecord, 'version' | 'value'>;

/** Follows the writes that the built-in store has acknowledged, and tells by their versions which copies are current. */
export class VersionWatch {
  readonly #acknowledged = new Map<Key, Write>();
  readonly #evictedKeys = new Set<Key>();

  addAcknowledgement(key: Key, write: Write): void {
    const earlier = this.#acknowledged.get(key);
    if (this.#evictedKeys.has(key)) return;
    if (earlier === undefined || compareWrites(write, earlier) > 0) this.#acknowledged.set(key, write);
  }

  /** An evicted key is not lost, even if its write is acknowledged afterwards. `checkStaleness` judges its reads. */
  addEviction(key: Key): void {
    this.#evictedKeys.add(key);
    this.#acknowledged.delete(key);
  }

  addPurge(key: Key, version: Version): void {
    const write = this.#acknowledged.get(key);
    if (write && compareVersion(write.version, version) <= 0) this.#acknowledged.delete(key);
  }

  listFates({ copies }: Survey<StoredRecord>, keys: KeyWatch): readonly KeyFate[] {
    return [...new Set([...this.#acknowledged.keys(), ...copies.keys()])].flatMap((key) => {
      const held = copies.get(key) ?? [];
      const acknowledged = this.#acknowledged.get(key);
      const writes = [...(acknowledged ? [acknowledged] : []), ...held.map(({ record }) => record)];
      const newest = findMax(writes, compareWrites);
      if (newest === undefined) return [];
      const currentCopies = held.filter(({ record }) => compareWrites(record, newest) === 0);
      // A tombstone that is gone is only missed if an older value remains.
      const isDeleted =
        newest.value === null && (currentCopies.length > 0 || writes.every(({ value }) => value === null));
      return [{ key, currentCopies, isDeleted, outages: keys.listOutages(key) }];
    });
  }
}

function compareWrites(a: Write, b: Write): number {
  return compareVersion(a.version, b.version);
}
