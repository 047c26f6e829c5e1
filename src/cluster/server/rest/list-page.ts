import type { Key } from '../../../base/model/ids.ts';
import type { GetScanResult, KeyPage, RangeListing } from '../../../base/model/listing.ts';
import { type Level, type OperationResult, UNAVAILABLE } from '../../../base/model/operation.ts';
import { ticks } from '../../../base/model/time.ts';
import { toReadResult } from '../../../store/node/core/coordinator/client-reply.ts';
import { MAX_KEY_CHARACTERS } from '../../../store/node/listing/scan-keys.ts';
import { LIMITS } from '../limits.ts';
import { ReadSession } from '../runtime/read-session.ts';
import type { ClientConnection, RequestQueue } from '../runtime/request-queue.ts';
import { BatchReader } from './batch-reader.ts';

/** With its cursor, a page stays within gRPC's default limit of 4 MiB. A larger value gets a page to itself. */
const MAX_PAGE_BYTES = 4 * 1024 * 1024 - 2 * LIMITS.keyBytes;
/** A response does not wait for the read budget while it holds more than this. */
export const MAX_HELD_BYTES = 256 * 1024;
/** The scan ends a little before the deadline, so that the keys of its finished rounds still make a page. */
const SCAN_MARGIN_MS = 20;
const NO_VALUE: Buffer = Buffer.alloc(0);

export type EncodeResult = (key: Key, result: OperationResult) => Buffer;

export interface PageRequest {
  readonly listing: RangeListing;
  readonly level: Level | undefined;
  /** The page ends early at this timeout, once it has got past its first key. */
  readonly timeoutMs: number | undefined;
  /** Set if the page is to have values. */
  readonly encode?: EncodeResult | undefined;
}

export interface ListedPage {
  /** The keys in order, each with its encoded result. */
  readonly entries: ReadonlyMap<Key, Buffer>;
  readonly next: Key | undefined;
}

/** A page whose keys all turn out to be deleted goes on after them, up to this many scans. */
const MAX_SCANS = 4;

type Scan = Extract<KeyPage, { kind: 'ok' }> & { readonly getResult: GetScanResult };
type Entry = Buffer | 'deleted' | 'failed';

/**
 * Lists one page. A key whose newest version no quorum has shown is settled by a read, which repairs it. Otherwise
 * a later read could take back what the page showed or left out. All reads skip the cache, since an outdated
 * "not found" would hide a key that the scan has found.
 */
export async function listPage(
  queue: RequestQueue,
  connection: ClientConnection,
  request: PageRequest,
): Promise<ListedPage | 'busy' | 'failed'> {
  const deadline = performance.now() + (request.timeoutMs ?? queue.defaultTimeoutMs);
  let page = await scanAndSettle(queue, connection, request);
  // A queue is polled just after its first key was deleted, which a replica may not know yet.
  for (let count = 1; count < MAX_SCANS && typeof page !== 'string'; count += 1) {
    const timeoutMs = deadline - performance.now();
    if (page.entries.size > 0 || page.next === undefined || timeoutMs <= 0 || connection.destroyed) break;
    const listing = { ...request.listing, after: page.next };
    const nextPage = await scanAndSettle(queue, connection, { ...request, listing, timeoutMs });
    if (typeof nextPage === 'string') break;
    page = nextPage;
  }
  return page;
}

async function scanAndSettle(
  queue: RequestQueue,
  connection: ClientConnection,
  { listing, level, timeoutMs, encode }: PageRequest,
): Promise<ListedPage | 'busy' | 'failed'> {
  const session = new ReadSession(queue, connection, timeoutMs);
  const deadline = performance.now() + (timeoutMs ?? Infinity);
  const scan = await scanReplicas(session, listing, level);
  if (typeof scan === 'string') return scan;

  const toEntry = (key: Key, result: OperationResult): Entry => {
    if (result.kind === 'failed' && result.reason === 'not-found') return 'deleted';
    return result.kind === 'ok' ? (encode?.(key, result) ?? NO_VALUE) : 'failed';
  };
  // A value is copied only when its turn comes. If it has changed while the page waited, the next page lists it again.
  const toLocalEntry = (key: Key, readLocal: ReturnType<GetScanResult>['readLocal']): Entry => {
    if (encode === undefined) return NO_VALUE;
    const record = readLocal?.();
    return record === undefined ? 'failed' : encode(key, toReadResult(record));
  };
  const scanned = scan.keys.map((key) => {
    const { isDisputed, readLocal } = scan.getResult(key);
    // A majority has shown the version of a local record, which is all that a read at any level waits for.
    const needsRead = (isDisputed && !listing.asksAll) || (encode !== undefined && readLocal === undefined);
    return { key, needsRead, readLocal };
  });
  const keysToRead = scanned.filter(({ needsRead }) => needsRead).map(({ key }) => key);
  const reader = new BatchReader(queue, session, keysToRead, { level, toEntry, skipsCache: true });

  const entries = new Map<Key, Buffer>();
  let [bytes, lastBytes] = [0, 0];
  for (const [index, { key, needsRead, readLocal }] of scanned.entries()) {
    const shortPage = index === 0 ? undefined : { entries, next: scan.keys[index - 1] };
    if (reader.isUnread(key)) {
      const isFull =
        bytes + lastBytes > MAX_PAGE_BYTES || (queue.readBudget.hasWaiters && bytes > MAX_HELD_BYTES);
      if (shortPage && (isFull || session.isPastHalfTime)) return shortPage;
      if (shortPage) session.endsAt = deadline;
      await reader.readUpTo(key);
    }
    const entry = needsRead ? reader.take(key) : toLocalEntry(key, readLocal);
    if (entry === 'deleted') continue;
    if (entry === 'failed') {
      // The next page tries the key again. Only a page with values can mark its first key as failed, and go on.
      if (shortPage || encode === undefined) return shortPage ?? 'failed';
      entries.set(key, encode(key, UNAVAILABLE));
      continue;
    }
    lastBytes = entry.length;
    bytes += lastBytes;
    if (shortPage && entries.size > 0 && bytes > MAX_PAGE_BYTES) return shortPage;
    entries.set(key, entry);
  }
  return { entries, next: scan.next };
}

/** No key is disputed at level `one`. */
async function scanReplicas(
  session: ReadSession,
  listing: RangeListing,
  level: Level | undefined,
): Promise<Scan | 'busy' | 'failed'> {
  let scan: Scan | 'failed' | undefined;
  const outcome = await session.run({
    getBytes: () => (scan === undefined ? Math.min(listing.limit * LIMITS.keyBytes, MAX_KEY_CHARACTERS) : 0),
    listOpenReads: () => [],
    start: (runtime, onReply, remainingMs) =>
      runtime.list(
        level === 'one' && !listing.asksAll ? listing : { ...listing, tombstones: 'undecided' },
        (page, getResult) => {
          scan = page.kind === 'ok' && getResult !== undefined ? { ...page, getResult } : 'failed';
          onReply();
        },
        ticks(Math.max(0, Math.floor(remainingMs - SCAN_MARGIN_MS))),
      ),
  });
  return scan ?? (outcome === 'busy' ? 'busy' : 'failed');
}
