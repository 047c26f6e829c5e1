import { compareText } from '../../base/lib/order.ts';
import { formatCount } from '../../base/lib/words.ts';
import type { Key } from '../../base/model/ids.ts';
import type { IndexedEvent } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, undecided, type Verdict, vacuous } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { StoreTrace } from './store-trace.ts';
import { type AcknowledgedWrite, findAcknowledgedWrites } from './writes.ts';

type ListRequestEvent = Extract<RareEvent, { readonly kind: 'keys-requested' }>;
type ListReplyEvent = Extract<RareEvent, { readonly kind: 'keys-replied' }>;

export interface ListingOptions {
  /** Pages must be complete from this many ticks after all faults heal, or always if they never do. */
  readonly settleTicks: number;
}

/**
 * Checks paginated key listings. Every page must be sorted, respect its range and limit, and contain only
 * keys that a client wrote. After the settling time, a page must also contain every key in its range whose
 * write was acknowledged before the request. Keys that were ever deleted or given a TTL are exempt from that.
 */
export function checkCompleteListings(trace: StoreTrace, { settleTicks }: ListingOptions): Judgement {
  const pages = collectPages(trace);
  const seen = formatCount(pages.length, 'page');
  if (pages.length === 0) return { verdict: undecided('no listing of keys was answered'), seen };
  const malformed = findMalformedPage(pages, trace);
  if (malformed !== undefined) return { verdict: broken(malformed), seen };
  const settledTick = trace.healed === undefined ? 0 : trace.healed.event.tick + settleTicks;
  const settledPages = pages.filter(({ requested }) => requested.event.tick >= settledTick);
  if (settledPages.length === 0)
    return {
      verdict: vacuous(`no page was requested from tick ${settledTick} on, when pages must be complete`),
      seen,
    };
  const { verdict, keyCount } = checkCompleteness(settledPages, findPermanentWrites(trace));
  return {
    verdict,
    seen: `${seen}, ${settledPages.length} of them checked for ${formatCount(keyCount, 'key')}`,
  };
}

/** A successful reply to a listing request. */
interface Page {
  readonly requested: IndexedEvent<ListRequestEvent>;
  readonly reply: IndexedEvent<ListReplyEvent>;
  readonly keys: readonly Key[];
  /** The inclusive end of the page's range. Undefined for the last page. */
  readonly next: Key | undefined;
}

export function collectPages(trace: StoreTrace): readonly Page[] {
  const requests = new Map<number, IndexedEvent<ListRequestEvent>>();
  const pages: Page[] = [];
  for (const { position, event } of trace.listings) {
    if (event.kind === 'keys-requested') requests.set(event.request, { position, event });
    else if (event.page.kind === 'ok') {
      const requested = requests.get(event.request);
      const { keys, next } = event.page;
      if (requested !== undefined) pages.push({ requested, reply: { position, event }, keys, next });
    }
  }
  return pages;
}

function findMalformedPage(pages: readonly Page[], trace: StoreTrace): TraceWitness | undefined {
  const writtenKeys = new Set<Key>();
  for (const { operation } of requestedEvents(trace))
    if (operation.kind !== 'read') writtenKeys.add(operation.key);
  for (const page of pages) {
    const malformed = checkPageStructure(page);
    if (malformed !== undefined) return malformed;
    const unwrittenKey = page.keys.find((key) => !writtenKeys.has(key));
    if (unwrittenKey !== undefined) return createWitness(page, 'a key that nobody wrote', unwrittenKey);
  }
  return undefined;
}

/** Returns the acknowledged writes to keys that are never deleted and never given a TTL. */
export function findPermanentWrites(trace: StoreTrace): readonly AcknowledgedWrite[] {
  const temporaryKeys = new Set<Key>();
  for (const { operation } of requestedEvents(trace)) {
    const deletes = operation.kind === 'delete' || (operation.kind === 'cas' && operation.value === null);
    const expires = 'ttl' in operation && operation.ttl !== undefined;
    if (deletes || expires) temporaryKeys.add(operation.key);
  }
  return findAcknowledgedWrites(trace).writes.filter(({ key }) => !temporaryKeys.has(key));
}

/** Returns the `requested` event of each single-key operation. */
function requestedEvents({ requests }: StoreTrace) {
  return [...requests.values()].flatMap(({ requested }) => requested.slice(0, 1).map(({ event }) => event));
}

/** Checks that no page misses a key. Also returns how many distinct keys were expected. */
function checkCompleteness(
  pages: readonly Page[],
  writes: readonly AcknowledgedWrite[],
): { readonly verdict: Verdict<TraceWitness>; readonly keyCount: number } {
  const expectedKeys = new Set<Key>();
  for (const page of pages) {
    for (const { key, requested, replied } of writes) {
      if (replied.position > page.requested.position || !isWithin(page, key)) continue;
      expectedKeys.add(key);
      if (page.keys.includes(key)) continue;
      const { kind, why, events } = createWitness(page, 'a key is missing', key);
      const witness = { kind, why, events: [requested.event, replied.event, ...events] };
      return { verdict: broken(witness), keyCount: expectedKeys.size };
    }
  }
  const verdict =
    expectedKeys.size > 0
      ? holds
      : vacuous('no key had to be on a page: all were written too late, or may be deleted');
  return { verdict, keyCount: expectedKeys.size };
}

function checkPageStructure(page: Page): TraceWitness | undefined {
  const { keys, requested } = page;
  if (keys.length > requested.event.listing.limit)
    return createWitness(page, 'more keys than wanted', `${keys.length}`);
  const keyOutsideRange = keys.find((key) => !isWithin(page, key));
  if (keyOutsideRange !== undefined) return createWitness(page, 'a key outside its range', keyOutsideRange);
  const keyOutOfOrder = keys.find((key, index) => index > 0 && compareText(keys[index - 1] ?? '', key) >= 0);
  return keyOutOfOrder === undefined ? undefined : createWitness(page, 'keys out of order', keyOutOfOrder);
}

/** Returns true if the key has the requested prefix and lies in the page's range, (`after`, `next`]. */
export function isWithin({ requested, next }: Page, key: Key): boolean {
  const { prefix, after } = requested.event.listing;
  if (!key.startsWith(prefix) || (after !== undefined && compareText(key, after) <= 0)) return false;
  return next === undefined || compareText(key, next) <= 0;
}

function createWitness({ requested, reply }: Page, kind: string, detail: string): TraceWitness {
  const why = `the page that node ${reply.event.node} answered at tick ${reply.event.tick}: ${kind}, ${detail}`;
  return { kind, why, events: [requested.event, reply.event] };
}
