import { compareText } from '../lib/order.ts';
import type { Key } from './ids.ts';
import type { StoredRecord } from './record.ts';
import type { Version } from './version.ts';

/** A request for one page of keys: those that start with `prefix` and follow `after` in code-unit order. */
export interface Listing {
  readonly prefix: string;
  /** The `next` cursor of the previous page, or undefined for the first page. */
  readonly after: Key | undefined;
  /** The most keys on the page, at least 1. Only the lack of `next` shows that a short page is the last. */
  readonly limit: number;
}

/** Narrows a listing to the keys from `start` up to but not including `end`. */
export interface KeyRange {
  readonly start: Key | undefined;
  readonly end: Key | undefined;
  /** Lists in descending order, so that the keys after `Listing.after` are those below it. */
  readonly isReversed: boolean;
}

export interface RangeListing extends Listing {
  readonly range?: KeyRange;
  /** Also lists deleted keys: all, or those whose tombstone no quorum has shown. */
  readonly tombstones?: 'all' | 'undecided' | undefined;
  /** Lists each key that any node may hold, and so waits for all. With a capacity, one replica may be the last to know a key. */
  readonly asksAll?: true;
}

/** Returns the order of the keys in a listing. */
export function getKeyOrder({ range }: RangeListing): (a: Key, b: Key) => number {
  return range?.isReversed === true ? (a, b) => compareText(b, a) : compareText;
}

/**
 * One page of a key listing, without deleted keys. `next` is the cursor for the following page, or undefined
 * on the last page. The same request returns the same page as long as no key changes.
 */
export type KeyPage =
  | { readonly kind: 'ok'; readonly keys: readonly Key[]; readonly next: Key | undefined }
  /** Some range of the ring has no quorum, so the listing could be incomplete. */
  | { readonly kind: 'failed'; readonly reason: 'unavailable' };

/** Returns what the coordinator of a listing knows about a key of the page. */
export type GetScanResult = (key: Key) => {
  /** Only with `tombstones: 'undecided'`: no quorum has shown the newest version, so a read must settle the key. */
  readonly isDisputed: boolean;
  /**
   * Set if the coordinator has the newest version and the key is not disputed. Returns a copy of that record, or
   * undefined if it has changed since.
   */
  readonly readLocal: (() => StoredRecord | undefined) | undefined;
};

/** A key as reported by one replica. */
export interface ListedKey {
  readonly key: Key;
  readonly version: Version;
  /** False for a tombstone. */
  readonly live: boolean;
}
