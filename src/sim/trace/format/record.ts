/** Formats the stored records in messages for people. */
import type { StoredRecord } from '../../../base/model/record.ts';
import type { KeyVersion } from '../../../base/model/version.ts';
import { formatKey, formatValue, formatVersion } from './name.ts';

const MAX_LISTED_ITEMS = 3;

/** Formats an abbreviated list: `a, b, c and 2 more`, or `nothing` if it is empty. */
export function formatShortList(items: readonly string[]): string {
  if (items.length === 0) return 'nothing';
  const moreText = items.length > MAX_LISTED_ITEMS ? ` and ${items.length - MAX_LISTED_ITEMS} more` : '';
  return items.slice(0, MAX_LISTED_ITEMS).join(', ') + moreText;
}

/** Formats a stored record with its version: `k = 'red' as 640@n4.1`. */
export function formatRecord(record: StoredRecord | undefined): string {
  if (record === undefined) return 'nothing';
  return `${formatKey(record.key)} = ${formatValue(record.value)} as ${formatVersion(record.version)}`;
}

/** Formats an abbreviated list of keys with their versions. */
export function formatKeyVersions(entries: readonly KeyVersion[]): string {
  return formatShortList(entries.map(({ key, version }) => `${formatKey(key)} as ${formatVersion(version)}`));
}
