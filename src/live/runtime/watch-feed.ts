import type { RequestId } from '../../core/ids.ts';
import type { WatchOptions } from '../../core/watch/watch.ts';
import type { WatchEvent, WatchPosition } from '../../core/watch/watch-event.ts';
import { ReportedVersions } from '../../core/watch/watch-progress.ts';
import { must } from '../../lib/assert.ts';
import type { Runtime } from './runtime.ts';

/** Limit on events buffered for a client, which bounds the memory that a slow client can use. */
const MAX_UNREAD_EVENTS = 16;
/** Clients served per turn of the event loop, so that a large fan-out does not delay other requests. */
const CLIENTS_PER_TURN = 32;
/** How long a `reached` event is delayed, in the hope of sending it together with the next change. */
const POSITION_DELAY_MS = 50;
/**
 * Number of keys tracked to suppress duplicate events; at least as many as one reply of a replica contains.
 */
const REMEMBERED_KEYS = 64;

/** Which keys a client watches, and from which position. */
export type WatchRequest = Pick<WatchOptions, 'selection' | 'after' | 'fromNow'>;

/** The part of the runtime that a feed uses. */
export type WatchingRuntime = Pick<Runtime, 'watch' | 'requestMoreEvents' | 'unwatch'>;

/** A client that gets the events of a feed. */
export interface Subscriber {
  feed: WatchFeed;
  /** Number of feed events that the client has received, including those from before it subscribed. */
  eventCount: number;
  /** The last position sent to the client. */
  position: WatchPosition | undefined;
  /** Backpressure: the client must drain its socket before it is sent more events. */
  readonly isBlocked: boolean;
  readonly send: (events: readonly WatchEvent[]) => void;
}

/**
 * Fans one watch of the node out to all clients that watch the same keys.
 *
 * Each client starts with its own feed. A feed is *settled* when all its subscribers have received all its
 * events. Two feeds that settle at the same position are merged, so replicas are polled once per change
 * rather than once per client. A subscriber that falls behind is split off into its own feed again.
 */
export class WatchFeed {
  readonly #runtime: WatchingRuntime;
  readonly #request: WatchRequest;
  readonly #settledFeeds: Map<string, WatchFeed>;
  readonly #watch: RequestId;
  readonly #subscribers = new Set<Subscriber>();
  /** Events that at least one subscriber has not received yet. */
  readonly #events: WatchEvent[] = [];
  #eventCount = 0;
  /** Changes received since the node was last granted credit for more. */
  #changeCount = 0;
  /**
   * Versions already sent. A subscriber merged in from another feed may have seen newer versions than the
   * next replies contain.
   */
  readonly #reported = new ReportedVersions(REMEMBERED_KEYS, []);
  /** The position of the last event, if that was a `reached` event. */
  #latestPosition: WatchPosition | undefined;
  #settledKey: string | undefined;
  #isSending = false;
  #delay: NodeJS.Timeout | undefined;

  /**
   * @param settledFeeds registry of settled feeds, shared by all feeds and keyed by selection and position
   */
  constructor(runtime: WatchingRuntime, request: WatchRequest, settledFeeds: Map<string, WatchFeed>) {
    this.#runtime = runtime;
    this.#request = request;
    this.#settledFeeds = settledFeeds;
    this.#watch = runtime.watch({ ...request, credit: MAX_UNREAD_EVENTS }, (event) => this.#receive(event));
  }

  /** Adds a subscriber, which receives the buffered events and all later ones. */
  add(subscriber: Subscriber): void {
    subscriber.feed = this;
    subscriber.eventCount = this.#eventCount - this.#events.length;
    this.#subscribers.add(subscriber);
  }

  remove(subscriber: Subscriber): void {
    if (this.#subscribers.delete(subscriber) && this.#subscribers.size === 0) this.#end();
  }

  /** Called when a blocked subscriber has drained its socket. */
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

  /**
   * Schedules sending. It is deferred because events arrive inside a step of the node, which is not
   * reentrant.
   */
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
    // New events have arrived meanwhile, or a skipped subscriber has become unblocked.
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
   * Moves each blocked subscriber to a new feed that resumes from its position, so it does not hold up the
   * others.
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
   * Called when all subscribers are up to date. Merges this feed into one that has settled at the same
   * position, or else registers it as settled.
   */
  #settle(): void {
    if (this.#latestPosition === undefined) return;
    const { prefix, isSingleKey } = this.#request.selection;
    const settledKey = JSON.stringify([prefix, isSingleKey, this.#latestPosition]);
    const settledFeed = this.#settledFeeds.get(settledKey);
    if (settledFeed === undefined || settledFeed === this) {
      this.#settledFeeds.set(settledKey, this);
      this.#settledKey = settledKey;
      return;
    }
    settledFeed.#reported.addAll(this.#reported);
    for (const subscriber of this.#subscribers) settledFeed.add(subscriber);
    this.#subscribers.clear();
    this.#end();
  }

  #unsettle(): void {
    if (this.#settledKey !== undefined) this.#settledFeeds.delete(this.#settledKey);
    this.#settledKey = undefined;
  }
}
