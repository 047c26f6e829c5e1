/** Codecs for listings (requests for a page of keys) and watches (subscriptions to changes). */

import { flag, positiveInt, text, trueIfPresent, uint } from '../../../base/codec/basic.ts';
import { list, maybe, optional } from '../../../base/codec/compound.ts';
import type { Field } from '../../../base/codec/field.ts';
import { object } from '../../../base/codec/object.ts';
import { hashText, mixHash } from '../../../base/lib/hash.ts';
import type { ListedKey, Listing } from '../../../base/model/listing.ts';
import type { Selection, WatchPosition } from '../../../base/model/watch-event.ts';
import { key, node } from './ids.ts';
import { keyVersion, version } from './record.ts';

export const listing = object<Listing>(
  { prefix: text, after: maybe(key), limit: positiveInt },
  { digest: (hash, value) => mixHash(hash, hashListing(value)) },
);

/** Hashes a listing. The seeds 1 and 2 are arbitrary, and tell the first page from later ones. */
export function hashListing({ prefix, after, limit }: Listing): number {
  return mixHash(hashText(prefix, after === undefined ? 1 : hashText(after, 2)), limit);
}

/**
 * One key in a replica's reply to a listing. It is hashed as a plain key and version: the version identifies
 * the write, and hashing `live` too would change the digests of runs.
 */
export const listedKey = object<ListedKey>({ key, version, live: flag }, { digest: keyVersion.digest });
/** The keys that a watch covers: all with a prefix, or a single one (`exactly` in the trace format). */
export const selection = object<Selection>(
  { prefix: text, isSingleKey: optional({ ...trueIfPresent, jsonName: 'exactly' }) },
  {
    digest: (hash, { prefix, isSingleKey }) => mixHash(hashText(prefix, hash), isSingleKey === true ? 1 : 0),
  },
);
/** How far a watch has read each member's stream of changes. */
export const watchPosition: Field<WatchPosition> = list(
  object<WatchPosition[number]>({ member: node, incarnation: uint, upTo: uint }),
);
