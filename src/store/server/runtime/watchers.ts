import { must } from '../../../base/lib/assert.ts';
import type { WatchEvent, WatchPosition } from '../../../base/model/watch-event.ts';
import { Problem } from '../rest/problem.ts';
import type { Runtime } from './runtime.ts';
import { type Subscriber, WatchFeed, type WatchRequest } from './watch-feed.ts';

/** A client that stops reading is disconnected after this long. */
const BLOCKED_TIMEOUT_MS = 30_000;
/** How often a node with watches checks that it is still ready. */
const READINESS_CHECK_MS = 250;

/** The connection to a watching client, over server-sent events or gRPC. */
export interface WatchClient {
  /** Returns false for backpressure. `Watcher.resume` must then be called once the connection drains. */
  readonly send: (events: readonly WatchEvent[]) => boolean;
  /** Ends the response. `problem` is set if the same watch would now be refused. */
  readonly end: (problem?: Problem) => void;
}

export function createUnreadyProblem(reason: string): Problem {
  return new Problem(503, 'Not ready', `this node cannot report changes, so try another node: ${reason}`);
}

/** The ring that a watch belongs to, used to validate resume positions. */
export interface WatchedRing {
  /** Clusters that were founded separately have different IDs, even if they share a name. */
  readonly clusterId: string;
  readonly members: readonly number[];
}

/**
 * All open watches on this node. A watch streams the changes of a key or prefix to a client. Watches end when
 * the node is not ready, since their clients would take its silence to mean that nothing changes.
 */
export class WatchRegistry {
  readonly #getRuntime: () => Runtime | undefined;
  readonly getUnreadyReason: () => string | undefined;
  readonly #onReplyError: (error: unknown) => void;
  /** Runs only while there are watches. */
  #readinessTimer: NodeJS.Timeout | undefined;
  readonly #watchers = new Set<Watcher>();
  /** Feeds that have caught up, which watches of the same keys can share. */
  readonly #settledFeeds = new Map<string, WatchFeed>();

  /** @param getRuntime returns undefined while the node is not serving */
  constructor(
    getRuntime: () => Runtime | undefined,
    getUnreadyReason: () => string | undefined,
    onReplyError: (error: unknown) => void,
  ) {
    this.#onReplyError = onReplyError;
    this.#getRuntime = getRuntime;
    this.getUnreadyReason = getUnreadyReason;
  }

  get count(): number {
    return this.#watchers.size;
  }

  /** Undefined if the node does not know its ring yet. */
  get ring(): WatchedRing | undefined {
    const core = this.#getRuntime()?.core;
    const clusterId = core?.epoch?.cluster;
    if (core === undefined || clusterId === undefined) return undefined;
    return { clusterId, members: [...core.members()] };
  }

  /** Opens a watch. The caller must first check that `ring` is defined. */
  open(request: WatchRequest, client: WatchClient): Watcher {
    const runtime = must(this.#getRuntime(), 'runtime: a watch needs a serving node');
    const feed = new WatchFeed(runtime, request, this.#settledFeeds);
    const watcher = new Watcher(feed, {
      send: (events) => {
        try {
          return client.send(events);
        } catch (error) {
          this.#onReplyError(error);
          watcher.close(
            createUnreadyProblem('it could not send an event, which is a bug in Orrery; keep its log'),
          );
          return true;
        }
      },
      end: (problem) => {
        // `close` may be called more than once, but the response must end only once.
        if (this.#watchers.delete(watcher)) client.end(problem);
        if (this.#watchers.size === 0) clearInterval(this.#readinessTimer);
      },
    });
    if (this.#watchers.size === 0)
      this.#readinessTimer = setInterval(() => this.#closeIfUnready(), READINESS_CHECK_MS).unref();
    this.#watchers.add(watcher);
    return watcher;
  }

  #closeIfUnready(): void {
    const reason = this.getUnreadyReason();
    if (reason !== undefined)
      for (const watcher of this.#watchers) watcher.close(createUnreadyProblem(reason));
  }

  /** Ends all watches. Their clients can resume on another node. */
  close(): void {
    for (const watcher of this.#watchers) watcher.close();
  }
}

/**
 * One client's watch. It forwards events from a `WatchFeed` with backpressure: a slow client skips
 * intermediate versions of a key, but always gets the latest.
 */
export class Watcher implements Subscriber {
  // `WatchFeed` writes these three fields; see `Subscriber`.
  feed: WatchFeed;
  eventCount = 0;
  position: WatchPosition | undefined;
  isBlocked = false;
  readonly #client: WatchClient;
  #blockedTimer: NodeJS.Timeout | undefined;

  constructor(feed: WatchFeed, client: WatchClient) {
    this.#client = client;
    this.feed = feed;
    feed.add(this);
  }

  /** Called when the client's connection has drained. */
  resume(): void {
    this.isBlocked = false;
    clearTimeout(this.#blockedTimer);
    this.feed.resume();
  }

  close(problem?: Problem): void {
    clearTimeout(this.#blockedTimer);
    this.feed.remove(this);
    this.#client.end(problem);
  }

  send(events: readonly WatchEvent[]): void {
    if (this.#client.send(events)) return;
    this.isBlocked = true;
    this.#blockedTimer = setTimeout(() => this.close(), BLOCKED_TIMEOUT_MS);
  }
}
