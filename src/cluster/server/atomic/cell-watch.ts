/** Watches of the keys of transactions, and of locks: a watch of their cells, without what clients must not see. */
import { RESERVED_PREFIX } from '../../../base/model/reserved-keys.ts';
import type { HeldLock, RevisedValue } from '../../../base/model/transaction.ts';
import { toHeldLock } from '../../../store/node/locks/lock-cell.ts';
import { KEY_CELLS, LOCK_CELLS, parseCell } from '../../../store/node/transactions/cell.ts';
import { parseKey } from '../rest/parameters.ts';
import { badRequest } from '../rest/problem.ts';
import { encodePositionToken, parseWatchStart, requireRingForWatch } from '../rest/watch-position.ts';
import type { FeedEvent } from '../runtime/watch-feed.ts';
import type { WatchClient, Watcher, WatchRegistry } from '../runtime/watchers.ts';
import type { AtomicService } from './atomic-service.ts';
import { visitCells } from './visit-cells.ts';

/** At most one of the three; without any, all keys. */
export interface CellWatchRequest {
  readonly key?: string | undefined;
  readonly prefix?: string | undefined;
  readonly lock?: string | undefined;
  readonly after: string | undefined;
}

/** `content` and `lock` are both undefined if the key is missing or the lock is free. */
export type CellEvent =
  | {
      readonly kind: 'changed';
      readonly key: string;
      readonly content?: RevisedValue | undefined;
      readonly lock?: HeldLock | undefined;
    }
  | { readonly kind: 'reached'; readonly position: string };

export interface CellWatchClient {
  readonly send: (events: readonly CellEvent[]) => boolean;
  readonly end: WatchClient['end'];
}

/** Keys whose last reported state a watch remembers. Of others it may report the same state again. */
const REMEMBERED_KEYS = 1_024;

/** Checks a request, and returns the function that opens its watch. Throws `Problem` if it is refused. */
export function prepareCellWatch(
  { atomics, watchers }: { readonly atomics: AtomicService; readonly watchers: WatchRegistry },
  { key, prefix, lock, after }: CellWatchRequest,
): (client: CellWatchClient) => Watcher {
  atomics.checkSupport();
  if ([key, prefix, lock].filter((name) => name !== undefined).length > 1)
    throw badRequest('name one key, one prefix or one lock: watch several by several requests');
  const singleName = key ?? lock;
  const start = singleName === undefined ? (prefix ?? '') : parseKey(singleName);
  const space = lock === undefined ? KEY_CELLS : LOCK_CELLS;
  const selection = {
    prefix: RESERVED_PREFIX + space + start,
    ...(singleName !== undefined && { isSingleKey: true as const }),
  };
  const ring = requireRingForWatch(watchers);
  // The tombstone of a lock may be purged by now, so its watch goes on with the current state, from a position of any age.
  const resumedLock = after === undefined || after === 'now' ? undefined : lock;
  const position = parseWatchStart(after, resumedLock === undefined ? ring : { ...ring, maxLagMs: Infinity });
  const request = { selection, ...(resumedLock === undefined && position) };
  return (client) => {
    const translate = createTranslator(atomics, space, ring.clusterId, resumedLock);
    const connection = { destroyed: false };
    // The watch does not get the cells that have not changed since, and the node that was to settle them may be dead.
    if (after !== undefined) void visitCells(atomics, space, start, singleName !== undefined, connection);
    return watchers.open(request, {
      send: (events) => client.send(events.flatMap(translate)),
      end: (problem) => {
        connection.destroyed = true;
        client.end(problem);
      },
    });
  };
}

function createTranslator(
  atomics: AtomicService,
  space: string,
  clusterId: string,
  resumedLock: string | undefined,
): (event: FeedEvent) => CellEvent[] {
  const reported = new Map<string, string>();
  return (event) => {
    if (event.kind === 'reached') {
      const reached: CellEvent = {
        kind: 'reached',
        position: encodePositionToken(event, clusterId),
      };
      if (resumedLock === undefined || reported.has(resumedLock)) return [reached];
      reported.set(resumedLock, '');
      return [{ kind: 'changed', key: resumedLock }, reached];
    }
    const seen = parseCell(event.key.slice(RESERVED_PREFIX.length), event.value);
    atomics.notice(seen);
    const { content, lease, intent } = seen.cell;
    // Another change follows in both cases, if need be because this node has noticed the cell.
    if (intent !== undefined && content === undefined && lease === undefined) return [];
    if (content?.expires !== undefined && atomics.hasPassed(content.expires)) return [];
    const key = seen.name.slice(space.length);
    if (seen.cell.reservation !== undefined && lease === undefined && !reported.has(key)) return [];
    const state = lease === undefined ? (content?.rev ?? '') : `${lease.token} ${lease.value}`;
    if (reported.get(key) === state) return [];
    reported.delete(key);
    reported.set(key, state);
    if (reported.size > REMEMBERED_KEYS) reported.delete(reported.keys().next().value ?? key);
    const shown = content && { ...content, expires: atomics.toUnixTime(content.expires) };
    return [{ kind: 'changed', key, content: shown, lock: lease && toHeldLock(key, lease) }];
  };
}
