import type { Listing } from '../../../base/model/listing.ts';
import type { Selection } from '../../../base/model/watch-event.ts';
import { formatKey } from './name.ts';

/** Describes a request for a page of keys: `up to 10 keys that begin with 'k' after k3`. */
export function formatListing({ prefix, after, limit }: Listing): string {
  const start = after === undefined ? '' : ` after ${formatKey(after)}`;
  return `up to ${limit} keys that begin with '${formatKey(prefix)}'${start}`;
}

/** Describes the keys that a watch covers: a single key, or all keys with a prefix. */
export function formatSelection({ prefix, isSingleKey }: Selection): string {
  return isSingleKey === true ? formatKey(prefix) : `keys that begin with '${formatKey(prefix)}'`;
}
