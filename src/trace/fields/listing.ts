import type { ListedKey, Listing } from '../../core/listing/listing.ts';
import type { Selection, WatchPosition } from '../../core/watch/watch-event.ts';
import { absorb, hashText } from '../../lib/hash.ts';
import { atLeastOne, flag, text, trueIfPresent, uint } from './basic.ts';
import { list, maybe, optional } from './compound.ts';
import type { Field } from './field.ts';
import { key, node } from './ids.ts';
import { object } from './object.ts';
import { keyVersion, version } from './record.ts';

// Fields of listings and watches.

export const listing = object<Listing>(
  { prefix: text, after: maybe(key), limit: atLeastOne },
  { digest: (h, value) => absorb(h, hashListing(value)) },
);

export function hashListing({ prefix, after, limit }: Listing): number {
  return absorb(hashText(prefix, after === undefined ? 1 : hashText(after, 2)), limit);
}

export const listedKey = object<ListedKey>({ key, version, live: flag }, { digest: keyVersion.digest });
export const selection = object<Selection>(
  { prefix: text, isSingleKey: optional({ ...trueIfPresent, jsonName: 'exactly' }) },
  { digest: (h, { prefix, isSingleKey }) => absorb(hashText(prefix, h), isSingleKey === true ? 1 : 0) },
);
export const position: Field<WatchPosition> = list(
  object<WatchPosition[number]>({ member: node, incarnation: uint, upTo: uint }),
);
