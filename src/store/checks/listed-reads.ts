import type { Key } from '../../base/model/ids.ts';
import type { Level, Operation, OperationResult } from '../../base/model/operation.ts';
import { addToList } from '../../check/collections.ts';
import type { IndexedEvent } from '../../check/trace/trace-index.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { collectPages, isWithin } from './complete-listings.ts';
import type { StoreTrace } from './store-trace.ts';

const NOT_FOUND: OperationResult = { kind: 'failed', reason: 'not-found' };

interface ListingWorkload {
  readonly lists?: unknown;
  readonly level?: Level | undefined;
  readonly timeoutTicks: number;
}

/**
 * Yields the events of each key, in which a page counts as a read if it shows the key's value or leaves the key out.
 * A server gets the other values of a page by normal reads. One history cannot hold all keys of a page, because the
 * operations of a client must not overlap.
 */
export function* listEventsWithPages(
  trace: StoreTrace,
  workload: ListingWorkload | undefined,
): Iterable<readonly RareEvent[]> {
  if (workload?.lists === undefined) return;
  // A client does not see a page that arrives after its timeout.
  const pages = collectPages(trace).filter(
    ({ requested, reply }) => reply.event.tick - requested.event.tick < workload.timeoutTicks,
  );
  const eventsByKey = new Map<Key, IndexedEvent<RareEvent>[]>();
  for (const { requested, replied, gaveUp } of trace.requests.values())
    for (const { event } of requested.slice(0, 1))
      for (const one of [...requested, ...replied, ...gaveUp])
        addToList(eventsByKey, event.operation.key, one);
  for (const [key, events] of eventsByKey) {
    const operation: Operation = { kind: 'read', key, ...(workload.level && { level: workload.level }) };
    for (const page of pages) {
      const { requested, reply, keys } = page;
      const value = reply.event.records?.find((record) => record.key === key)?.value;
      if (!isWithin(page, key) || (value === undefined && keys.includes(key))) continue;
      const { tick, node, request, client } = requested.event;
      const outcome: OperationResult = value === undefined ? NOT_FOUND : { kind: 'ok', value };
      events.push(
        {
          ...requested,
          event: { kind: 'requested', tick, node, request, client, operation, expected: null },
        },
        { ...reply, event: { kind: 'replied', tick: reply.event.tick, node, request, outcome } },
      );
    }
    yield events.sort((a, b) => a.position - b.position).map(({ event }) => event);
  }
}
