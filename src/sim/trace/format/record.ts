/** Formats the contents of messages for people: stored records, and the member records of SWIM. */
import type { StoredRecord } from '../../../base/model/record.ts';
import type { KeyVersion } from '../../../base/model/version.ts';
import { memberRecordsToJson } from '../../../store/format/membership-json.ts';
import { formatKey, formatValue, formatVersion, nodeName } from './name.ts';

const NO_ACCUSER = 0;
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

/**
 * Formats the member updates in a SWIM message, skipping the sender's own (always first). For example, `n3
 * suspected by n5 (1.0)` means that n3, in its first boot and after 0 refutations, did not answer n5.
 */
export function formatMembers(packedRecords: Int32Array): string {
  return formatShortList(
    memberRecordsToJson(packedRecords)
      .slice(1)
      .map(({ member, standing, incarnation, refutation, accuser }) => {
        const accuserText = accuser === NO_ACCUSER ? '' : ` by ${nodeName(accuser)}`;
        return `${nodeName(member)} ${standing}${accuserText} (${incarnation}.${refutation})`;
      }),
  );
}
