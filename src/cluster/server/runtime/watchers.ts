import { must } from '../../../base/lib/assert.ts';
import { Problem } from '../rest/problem.ts';
import { LagMeter } from './lag-meter.ts';
import type { Runtime, WatchClock } from './runtime.ts';
import { SharedChanges } from './shared-changes.ts';
import {
  type FeedEvent,
  type Reached,
  type SharedFeedState,
  type Subscriber,
  WatchFeed,
  type WatchRequest,
} from './watch-feed.ts';

/** A client that stops reading is disconnected after this long. */
const BLOCKED_TIMEOUT_MS = 30_000;
/** Of the heap's allowance, in characters, which take up to two bytes. */
const HELD_SHARE = 1 / 4;
/** How often a node with watches checks that it is still ready, and how far they lag. */
const CHECK_INTERVAL_MS = 250;

/** The connection to a watching client, over server-sent events or gRPC. */
export interface WatchClient {
  /** Returns false for backpressure. `Watcher.resume` must then be called once the connection drains. */
  readonly send: (events: readonly FeedEvent[]) => boolean;
  /** Ends the response. `problem` is set if the same watch would now be refused. */
  readonly end: (problem?: Problem) => void;
}

export function createUnreadyProblem(reason: string): Problem {
  return new Problem(503, 'Not ready', `this node cannot report changes, so try another node: ${reason}`);
}

export function createTooOldProblem(): Problem {
  return new Problem(
    410,
    'Too old',
    'deletions after this position may be forgotten: watch without it, and drop all keys that are not reported',
  );
}

/** The ring that a watch belongs to, used to validate resume positions. */
export interface WatchedRing extends WatchClock {
  /** Clusters that were founded separately have different IDs, even if they share a name. */
  readonly clusterId: string;
  readonly members: readonly number[];
}

/**
 * All open watches on this node. A watch streams the changes of a key or prefix to a client. Watches end when
 * the node is not ready, since their clients would take its silence to mean that nothing changes. A watch also ends
 * when an owner has purged a tombstone that it may not have seen.
 */
export class WatchRegistry {
  readonly #getRuntime: () => Runtime | undefined;
  readonly getUnreadyReason: () => string | undefined;
  readonly #onReplyError: (error: unknown) => void;
  /** Runs only while there are watches. */
  #checkTimer: NodeJS.Timeout | undefined;
  readonly #watchers = new Set<Watcher>();
  readonly #shared: SharedFeedState;

  /** @param getRuntime returns undefined while the node is not serving */
  constructor(
    getRuntime: () => Runtime | undefined,
    getUnreadyReason: () => string | undefined,
    onReplyError: (error: unknown) => void,
    shortestLifeMs: number,
  ) {
    // The watches of a node that has stopped serving are about to be closed.
    const readClock = (): WatchClock => getRuntime()?.readWatchClock() ?? { date: 0, maxLagMs: Infinity };
    this.#shared = {
      settledFeeds: new Map(),
      changes: new SharedChanges(),
      heldCharacters: 0,
      // Otherwise all values fit into the heap, and `SharedChanges` keeps one copy of each.
      getMaxHeldCharacters: () => HELD_SHARE * (getRuntime()?.core?.memory.maxHeapBytes ?? Infinity),
      lagMeter: new LagMeter(shortestLifeMs),
      readClock,
    };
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
    return { clusterId, members: [...core.members()], ...this.#shared.readClock() };
  }

  /** Opens a watch. The caller must first check that `ring` is defined. */
  open(request: WatchRequest, client: WatchClient): Watcher {
    const runtime = must(this.#getRuntime(), 'runtime: a watch needs a serving node');
    const feed = new WatchFeed(runtime, request, this.#shared);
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
        if (this.#watchers.size > 0) return;
        clearInterval(this.#checkTimer);
        this.#shared.lagMeter.stop();
      },
    });
    if (this.#watchers.size === 0)
      this.#checkTimer = setInterval(() => this.#check(runtime), CHECK_INTERVAL_MS).unref();
    this.#watchers.add(watcher);
    return watcher;
  }

  #check(runtime: Runtime): void {
    this.#shared.lagMeter.update(runtime);
    for (const watcher of this.#watchers) if (watcher.feed.isExpired) watcher.close(createTooOldProblem());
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
  reached: Reached | undefined;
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

  send(events: readonly FeedEvent[]): void {
    if (this.#client.send(events)) return;
    this.isBlocked = true;
    this.#blockedTimer = setTimeout(() => this.close(), BLOCKED_TIMEOUT_MS);
  }
}
