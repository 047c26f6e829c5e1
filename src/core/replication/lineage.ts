import { hashText } from '../../lib/hash.ts';
import type { Operation } from '../operation.ts';
import { writtenValue } from '../operation.ts';
import type { Lineage, StoredRecord } from '../record.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';

/** First character of each fingerprint. Clients cannot use it in the id of a token. */
const FINGERPRINT_PREFIX = ' ';

/** A fingerprint of what a write with a token stores; undefined without a token, and for reads. */
export function computeFingerprint(operation: Operation): string | undefined {
  if (operation.token === undefined || operation.kind === 'read') return undefined;
  const ttl = 'ttl' in operation ? operation.ttl : undefined;
  const content = `${ttl ?? ''} ${writtenValue(operation) ?? ''}`;
  // Two hashes with different seeds make 64 bits.
  return [0, 1]
    .map((seed) => `${FINGERPRINT_PREFIX}${(hashText(content, seed) >>> 0).toString(36)}`)
    .join('');
}

/**
 * The lineage of a record that is written on top of `base`.
 * @param max how many writes it lists
 * @param fingerprint the fingerprint of what is written, if the client sent a token
 */
export function extendLineage(
  base: StoredRecord | undefined,
  id: string,
  version: Version,
  max: number,
  fingerprint?: string,
): Lineage | undefined {
  if (max === 0) return undefined;
  const recent = [...(base?.lineage?.recent ?? []), { id, version }];
  const writes = recent.filter((write) => !write.id.startsWith(FINGERPRINT_PREFIX));
  const oldest = writes[writes.length - max];
  const dropped = recent.splice(0, oldest === undefined ? 0 : recent.indexOf(oldest));
  if (fingerprint !== undefined) recent.push({ id: fingerprint, version });
  const forgotten = dropped.at(-1)?.version ?? forgottenUpTo(base);
  return forgotten === undefined ? { recent } : { recent, forgotten };
}

/** The version under which the write was applied, if the record still lists it. */
export function findAppliedVersion(record: StoredRecord | undefined, id: string): Version | undefined {
  return record?.lineage?.recent.find((write) => write.id === id)?.version;
}

/**
 * Whether the write that was applied under this version stored something else. Without a fingerprint it is assumed to
 * have stored the same.
 */
export function hasOtherFingerprint(
  { lineage }: StoredRecord,
  applied: Version,
  fingerprint: string | undefined,
): boolean {
  const isFingerprintOfWrite = (id: string, version: Version) =>
    id.startsWith(FINGERPRINT_PREFIX) && compareVersion(version, applied) === 0;
  const recorded = lineage?.recent.find(({ id, version }) => isFingerprintOfWrite(id, version));
  return fingerprint !== undefined && recorded !== undefined && recorded.id !== fingerprint;
}

/** Whether a write of this version or a newer one may have been applied without being listed. */
export function mayHaveForgotten(record: StoredRecord | undefined, since: Version): boolean {
  const forgotten = forgottenUpTo(record);
  return forgotten !== undefined && compareVersion(forgotten, since) >= 0;
}

/**
 * The version up to which earlier writes may be missing in the lineage of a record. A record that was not written
 * through consensus lists no earlier writes.
 */
export function forgottenUpTo(record: StoredRecord | undefined): Version | undefined {
  return record === undefined || record.lineage !== undefined ? record?.lineage?.forgotten : record.version;
}
