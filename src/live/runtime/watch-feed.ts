import type { RequestId } from '../../core/ids.ts';
import type { WatchOptions } from '../../core/watch/watch.ts';
import type { WatchEvent, WatchPosition } from '../../core/watch/watch-event.ts';
import { ReportedVersions } from '../../core/watch/watch-progress.ts';
import { must } from '../../lib/assert.ts';
import type { Runtime } from './runtime.ts';

/** Maximum number of events that a client has not read, and so of the memory that a slow client takes. */
const MAX_UNREAD_EVENTS = 16;
/**
 * Number of clients that get events in one turn of the event loop, so that requests do not wait until all clients have them.
 */
const CLIENTS_PER_TURN = 32;
/**
 * Time for which a new position is held back, since it can be sent together with the next change.
 */
const POSITION_DELAY_MS = 50;
/** Number of keys whose last reported version is remembered. A reply of a replica has fewer keys. */
const REMEMBERED_KEYS = 64;

/** The keys that a client watches, and the position from which it does. */
export type WatchRequest = Pick<WatchOptions, 'selection' | 'after' | 'fromNow'>;

/** The part of the runtime that a feed uses. */
export type WatchingRuntime = Pick<Runtime, 'watch' | 'requestMoreEvents' | 'unwatch'>;

/** A client that gets the events of a feed. */
export interface Subscriber {
  feed: WatchFeed;
  /** Number of the feed's events that it has received, or that precede its subscription. */
  eventCount: number;
  /** The latest position that it has received. */
  position: WatchPosition | undefined;
  /** The client must read before it gets more. */
  readonly isBlocked: boolean;
  readonly send: (events: readonly WatchEvent[]) => void;
}

/**
 * One watch of the node for all clients that watch the same keys. Each client begins with a feed of its own. Once two feeds
 * have reached the same position, they are merged, so that replicas are asked about each change once instead of once for
 * each client.
 */
export class WatchFeed {
  readonly #runtime: WatchingRuntime;
  readonly #request: WatchRequest;
  readonly #settledFeeds: Map<string, WatchFeed>;
  readonly #watch: RequestId;
  readonly #subscribers = new Set<Subscriber>();
  /** The latest events. All earlier ones were sent to all subscribers. */
  readonly #events: WatchEvent[] = [];
  #eventCount = 0;
  /** Changes since the node was last asked for more. */
  #changeCount = 0;
  /**
   * Versions that were reported already. A subscriber from another feed may know newer ones than the next
   * replies hold.
   */
  readonly #reported = new ReportedVersions(REMEMBERED_KEYS, []);
  /** Set if the latest event was a position. */
  #latestPosition: WatchPosition | undefined;
  #settledKey: string | undefined;
  #isSending = false;
  #delay: NodeJS.Timeout | undefined;

  /** @param settledFeeds the feeds that have sent all their events, by watched keys and position */
  constructor(runtime: WatchingRuntime, request: WatchRequest, settledFeeds: Map<string, WatchFeed>) {
    this.#runtime = runtime;
    this.#request = request;
    this.#settledFeeds = settledFeeds;
    this.#watch = runtime.watch({ ...request, credit: MAX_UNREAD_EVENTS }, (event) => this.#receive(event));
  }

  /** The subscriber gets the events that are still kept in `#events`, and all later ones. */
  add(subscriber: Subscriber): void {
    subscriber.feed = this;
    subscriber.eventCount = this.#eventCount - this.#events.length;
    this.#subscribers.add(subscriber);
  }

  remove(subscriber: Subscriber): void {
    if (this.#subscribers.delete(subscriber) && this.#subscribers.size === 0) this.#end();
  }

  /** A subscriber can take events again. */
  resume(): void {
    this.#startSending();
  }

  #end(): void {
    this.#unsettle();
    clearTimeout(this.#delay);
    this.#runtime.unwatch(this.#watch);
  }

  #receive(event: WatchEvent): void {
    if (event.kind === 'changed') this.#changeCount += 1;
    if (this.#isNewEvent(event)) {
      this.#unsettle();
      this.#latestPosition = event.kind === 'reached' ? event.position : undefined;
      this.#events.push(event);
      this.#eventCount += 1;
    }
    const canWait = event.kind === 'reached' && this.#eventCount > 1;
    if (!canWait) this.#startSending();
    else this.#delay ??= setTimeout(() => this.#startSending(), POSITION_DELAY_MS);
  }

  #isNewEvent(event: WatchEvent): boolean {
    if (event.kind === 'reached') return true;
    const { key, value, version } = event;
    if (version === undefined) this.#reported.delete(key);
    else if (this.#reported.has(key, version)) return false;
    else this.#reported.add(key, version, value === null);
    return true;
  }

  /** Deferred, since a client must not step the node within its step. */
  #startSending(): void {
    clearTimeout(this.#delay);
    this.#delay = undefined;
    if (this.#isSending) return;
    this.#isSending = true;
    setImmediate(() => this.#sendToNext(this.#subscribers.values()));
  }

  #sendToNext(subscribers: Iterator<Subscriber>): void {
    for (let count = 0; count < CLIENTS_PER_TURN; count += 1) {
      const next = subscribers.next();
      if (next.done === true) return this.#endSending();
      this.#sendTo(next.value);
    }
    setImmediate(() => this.#sendToNext(subscribers));
  }

  #sendTo(subscriber: Subscriber): void {
    const unsentCount = this.#eventCount - subscriber.eventCount;
    if (subscriber.isBlocked || unsentCount === 0) return;
    const events = this.#events.slice(-unsentCount);
    subscriber.eventCount = this.#eventCount;
    for (const event of events) if (event.kind === 'reached') subscriber.position = event.position;
    subscriber.send(events);
  }

  #endSending(): void {
    this.#isSending = false;
    if (this.#subscribers.size === 0) return;
    const readers = [...this.#subscribers].filter(({ isBlocked }) => !isBlocked);
    const hasReader = readers.length > 0;
    if (hasReader && this.#events.length > MAX_UNREAD_EVENTS) this.#separateBlocked();
    this.#dropSentEvents();
    if (hasReader && this.#changeCount > 0) {
      this.#runtime.requestMoreEvents(this.#watch, this.#changeCount);
      this.#changeCount = 0;
    }
    // New events have come, or a client that was passed over can take events again.
    if (readers.some((reader) => reader.eventCount < this.#eventCount)) this.#startSending();
    else if (this.#events.length === 0) this.#settle();
  }

  #dropSentEvents(): void {
    let unsentCount = 0;
    for (const { eventCount } of this.#subscribers)
      unsentCount = Math.max(unsentCount, this.#eventCount - eventCount);
    this.#events.splice(0, this.#events.length - unsentCount);
  }

  /**
   * Moves blocked clients to feeds of their own, which continue from their positions, so that the others need
   * not wait.
   */
  #separateBlocked(): void {
    for (const subscriber of [...this.#subscribers]) {
      if (!subscriber.isBlocked || subscriber.eventCount === this.#eventCount) continue;
      const { selection } = this.#request;
      const after = must(subscriber.position, 'position of a client that shares a feed');
      this.#subscribers.delete(subscriber);
      new WatchFeed(this.#runtime, { selection, after }, this.#settledFeeds).add(subscriber);
    }
  }

  /**
   * Called when all subscribers have received all events. If another feed has reached the same position, they
   * move to it.
   */
  #settle(): void {
    if (this.#latestPosition === undefined) return;
    const { prefix, isSingleKey } = this.#request.selection;
    const settledKey = JSON.stringify([prefix, isSingleKey, this.#latestPosition]);
    const other = this.#settledFeeds.get(settledKey);
    if (other === undefined || other === this) {
      this.#settledFeeds.set(settledKey, this);
      this.#settledKey = settledKey;
      return;
    }
    other.#reported.addAll(this.#reported);
    for (const subscriber of this.#subscribers) other.add(subscriber);
    this.#subscribers.clear();
    this.#end();
  }

  #unsettle(): void {
    if (this.#settledKey !== undefined) this.#settledFeeds.delete(this.#settledKey);
    this.#settledKey = undefined;
  }
}
