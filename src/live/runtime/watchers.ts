import type { WatchEvent, WatchPosition } from '../../core/watch/watch-event.ts';
import { must } from '../../lib/assert.ts';
import type { Runtime } from './runtime.ts';
import type { Subscriber, WatchRequest } from './watch-feed.ts';
import { WatchFeed } from './watch-feed.ts';

/** Time after which a client that reads nothing is disconnected. */
const BLOCKED_TIMEOUT_MS = 30_000;

/** The connection of a client that watches keys. */
export interface WatchClient {
  /** @returns false if the client must read first; `Watcher.resume` is to be called then */
  readonly send: (events: readonly WatchEvent[]) => boolean;
  /** No more events follow. */
  readonly end: () => void;
}

/** The ring that is watched. */
export interface WatchedRing {
  /** Differs between clusters that were founded separately, even if they have the same name. */
  readonly cluster: string;
  readonly members: readonly number[];
}

/** All clients that watch keys at this node. */
export class Watchers {
  readonly #runtime: () => Runtime | undefined;
  readonly #watchers = new Set<Watcher>();
  readonly #settledFeeds = new Map<string, WatchFeed>();

  /** @param runtime undefined before the node has joined a cluster */
  constructor(runtime: () => Runtime | undefined) {
    this.#runtime = runtime;
  }

  get count(): number {
    return this.#watchers.size;
  }

  /** Undefined if the node does not know its ring yet. */
  get ring(): WatchedRing | undefined {
    const node = this.#runtime()?.node;
    const cluster = node?.epoch?.cluster;
    if (node === undefined || cluster === undefined) return undefined;
    return { cluster, members: [...node.members()] };
  }

  /** Opens a watch. To be called only if `ring` is defined. */
  open(request: WatchRequest, client: WatchClient): Watcher {
    const runtime = must(this.#runtime(), 'a node that was let in');
    const feed = new WatchFeed(runtime, request, this.#settledFeeds);
    const watcher = new Watcher(feed, {
      send: client.send,
      end: () => {
        if (this.#watchers.delete(watcher)) client.end();
      },
    });
    this.#watchers.add(watcher);
    return watcher;
  }

  /** Ends all watches. Clients continue at another node. */
  close(): void {
    for (const watcher of this.#watchers) watcher.close();
  }
}

/**
 * A client that watches keys. It gets events only as fast as it reads: a slow client misses versions in between, but
 * always gets the newest one.
 */
export class Watcher implements Subscriber {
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

  /** The client can take events again. */
  resume(): void {
    this.isBlocked = false;
    clearTimeout(this.#blockedTimer);
    this.feed.resume();
  }

  close(): void {
    clearTimeout(this.#blockedTimer);
    this.feed.remove(this);
    this.#client.end();
  }

  send(events: readonly WatchEvent[]): void {
    if (this.#client.send(events)) return;
    this.isBlocked = true;
    this.#blockedTimer = setTimeout(() => this.close(), BLOCKED_TIMEOUT_MS);
  }
}
