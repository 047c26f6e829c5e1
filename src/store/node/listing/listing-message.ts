import type { Key, RequestId } from '../../../base/model/ids.ts';
import type { KeyRange, ListedKey, Listing } from '../../../base/model/listing.ts';
import type { KeyVersion } from '../../../base/model/version.ts';

/** From the coordinator of a listing to all members. */
export type ScanRequest =
  /** Asks a member for its first keys in the range of `listing`. */
  | { readonly kind: 'scan'; readonly request: RequestId; readonly listing: Listing }
  /** Like `scan`, within `range`. */
  | {
      readonly kind: 'scan-range';
      readonly request: RequestId;
      readonly listing: Listing;
      readonly range: KeyRange;
    }
  /** Like those, but the member may skip its decided tombstones, except for those of `shownKeys`. */
  | {
      readonly kind: 'scan-sparse';
      readonly request: RequestId;
      /** Counts the scans of one request. */
      readonly attempt: number;
      readonly listing: Listing;
      readonly range: KeyRange | undefined;
      readonly shownKeys: readonly Key[];
    };

export type ScanReply =
  /** The reply to any scan: keys in order, up to the limit, and the tombstones between them. `done`: no more follow. */
  | {
      readonly kind: 'scanned';
      readonly request: RequestId;
      readonly keys: readonly ListedKey[];
      readonly done: boolean;
    }
  /** The reply of a member that has skipped. It is valid only for the `scan-sparse` of this `attempt`. */
  | {
      readonly kind: 'scanned-sparse';
      readonly request: RequestId;
      readonly attempt: number;
      readonly keys: readonly ListedKey[];
      readonly done: boolean;
    };

/** Between the replicas of deleted keys. See `undecided-tombstones.ts`. */
export type ConfirmMessage =
  /** The sender has these tombstones on its disk, and asks which of them the receiver has. */
  | { readonly kind: 'confirm'; readonly tombstones: readonly KeyVersion[] }
  /** The reply: those that the sender has on its disk, too. */
  | { readonly kind: 'confirmed'; readonly tombstones: readonly KeyVersion[] };

export type ListingMessage = ScanRequest | ScanReply | ConfirmMessage;

/** Returns the scan to which a member replies with all tombstones. */
export function createFullScan(
  request: RequestId,
  listing: Listing,
  range: KeyRange | undefined,
): ScanRequest {
  return range === undefined
    ? { kind: 'scan', request, listing }
    : { kind: 'scan-range', request, listing, range };
}
