import { recordAt, type StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { ReadReply } from '../core/coordinator/quorum-read.ts';

/**
 * Returns the newest record among the replies, and whether all replies agree on it. An expired value is
 * returned as its tombstone, which no replica has yet, so it is never unanimous.
 */
export function findNewestRecord(
  replies: readonly ReadReply[],
  now: Tick,
): { readonly newest: StoredRecord | undefined; readonly isUnanimous: boolean } {
  let newest: StoredRecord | undefined;
  let isUnanimous = true;
  for (const [index, { record }] of replies.entries()) {
    const order = compareRecords(record, newest);
    if (index > 0 && order !== 0) isUnanimous = false;
    if (order > 0) newest = record;
  }
  const current = recordAt(newest, now);
  return { newest: current, isUnanimous: isUnanimous && current === newest };
}

/** Compares records by version. A missing record sorts first. */
export function compareRecords(a: StoredRecord | undefined, b: StoredRecord | undefined): number {
  if (a === undefined || b === undefined) return (a === undefined ? 0 : 1) - (b === undefined ? 0 : 1);
  return compareVersion(a.version, b.version);
}
