import { performance } from 'node:perf_hooks';
import { must } from '../../../base/lib/assert.ts';
import type { WatchOptions } from '../../../base/model/client-input.ts';
import type { RequestId } from '../../../base/model/ids.ts';
import type { WatchEvent, WatchPosition } from '../../../base/model/watch-event.ts';
import { ReportedVersions } from '../../../store/node/watch/watch-progress.ts';
import type { LagMeter } from './lag-meter.ts';
import type { Runtime, WatchClock } from './runtime.ts';
import type { SharedChanges } from './shared-changes.ts';

/**
 * Limit on buffered events, which bounds the memory that a slow subscriber can use. It is also the feed's
 * credit: how many changes the node may deliver before the feed asks for more.
 */
const MAX_UNREAD_EVENTS = 16;
/** The same limit for their values. */
const MAX_UNREAD_CHARACTERS = 2 * 1024 * 1024;
/** Subscribers served per turn of the event loop, so that a large fan-out does not delay other requests. */
const SUBSCRIBERS_PER_TURN = 32;
/** How long a `reached` event (a checkpoint with a position) waits to be sent with the next change. */
const POSITION_DELAY_MS = 50;
/** Keys tracked to suppress duplicate events; at least as many as one reply of a replica contains. */
const REMEMBERED_KEYS = 64;

/** Which keys a subscriber watches, and from which position. */
export interface WatchRequest extends Pick<WatchOptions, 'selection' | 'after' | 'fromNow'> {
  /** The `completeAt` of the position `after`. */
  readonly completeAt?: number;
}

export interface Reached {
  readonly kind: 'reached';
  readonly position: WatchPosition;
  /** All changes before this date of the cluster have been reported. For a watch that lags, it is long before the event. */
  readonly completeAt: number;
}

export type FeedEvent = Extract<WatchEvent, { readonly kind: 'changed' }> | Reached;

/** What all feeds of a node share. */
export interface SharedFeedState {
  /** Feeds that have caught up, keyed by selection and position. */
  readonly settledFeeds: Map<string, WatchFeed>;
  readonly changes: SharedChanges;
  /** The characters of the values that feeds hold for clients that do not read, and their limit. */
  heldCharacters: number;
  readonly getMaxHeldCharacters: () => number;
  readonly lagMeter: LagMeter;
  readonly readClock: () => WatchClock;
}

/** The part of the runtime that a feed uses. */
export type WatchingRuntime = Pick<Runtime, 'watch' | 'requestMoreEvents' | 'unwatch'>;

/** One client's end of a feed. The feed writes the mutable fields. */
export interface Subscriber {
  feed: WatchFeed;
  /** How many of the feed's events it has received, including those from before it subscribed. */
  eventCount: number;
  /** The last position that it was sent. */
  reached: Reached | undefined;
  /** Backpressure: its socket must drain before it is sent more events. */
  readonly isBlocked: boolean;
  readonly send: (events: readonly FeedEvent[]) => void;
  /** Ends the watch, which its client can resume. */
  close(): void;
}

/**
 * Fans one watch of the node out to all subscribers that watch the same keys.
 *
 * `WatchRegistry` gives each new subscriber its own feed. A feed is *settled* when all its subscribers have
 * received all its events. Two feeds that settle at the same position are merged, so replicas are polled once
 * per change rather than once per subscriber. A subscriber that falls behind is split off into its own feed
 * again.
 */
export class WatchFeed {
  readonly #runtime: WatchingRuntime;
  readonly #request: WatchRequest;
  readonly #shared: SharedFeedState;
  readonly #watchId: RequestId;
  readonly #subscribers = new Set<Subscriber>();
  /** Events that at least one subscriber has not received yet. */
  readonly #events: FeedEvent[] = [];
  /** How many events the feed has received in total, including those no longer buffered. */
  #eventCount = 0;
  /** Changes received since the node was last granted credit. */
  #usedCredit: number;
  /**
   * Versions already sent. A subscriber merged in from another feed may have seen newer versions than the
   * next replies contain.
   */
  readonly #reportedVersions = new ReportedVersions(REMEMBERED_KEYS, /* initially none */ []);
  /** The position of the last event, if that was a `reached` event. */
  #latestPosition: WatchPosition | undefined;
  /** This feed's key in `settledFeeds`; undefined while it is not settled. */
  #settledKey: string | undefined;
  #isSending = false;
  /** This feed's part of the shared count. */
  #heldCharacters = 0;
  #positionTimer: NodeJS.Timeout | undefined;
  readonly #openedAt = performance.now();
  /** As in `Reached`, but a `performance.now()` time. */
  #completeAt: number;

  constructor(
    runtime: WatchingRuntime,
    { completeAt = Infinity, ...request }: WatchRequest,
    shared: SharedFeedState,
    credit = MAX_UNREAD_EVENTS,
  ) {
    this.#usedCredit = MAX_UNREAD_EVENTS - credit;
    this.#runtime = runtime;
    this.#request = request;
    this.#shared = shared;
    this.#completeAt = this.#openedAt - Math.max(0, shared.readClock().date - completeAt);
    this.#watchId = runtime.watch({ ...request, credit }, (event) => this.#receive(event));
  }

  /** Whether the feed is so far behind that it may have missed a deletion. It then stays so. */
  get isExpired(): boolean {
    return performance.now() - this.#completeAt > this.#shared.readClock().maxLagMs;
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
    this.#hold(0);
    this.#unsettle();
    clearTimeout(this.#positionTimer);
    this.#runtime.unwatch(this.#watchId);
  }

  #receive(event: WatchEvent): void {
    if (this.isExpired) return;
    if (event.kind === 'changed') this.#usedCredit += 1;
    if (this.#isNewEvent(event)) {
      this.#unsettle();
      this.#latestPosition = event.kind === 'reached' ? event.position : undefined;
      this.#events.push(
        event.kind === 'reached' ? this.#reach(event.position) : this.#shared.changes.share(event),
      );
      this.#eventCount += 1;
    }
    // The first event is never delayed, because it tells the client that the watch is established.
    const canWait = event.kind === 'reached' && this.#eventCount > 1;
    if (!canWait) this.#startSending();
    else this.#positionTimer ??= setTimeout(() => this.#startSending(), POSITION_DELAY_MS);
  }

  /** Even the first position follows all changes from before the watch. */
  #reach(position: WatchPosition): Reached {
    this.#completeAt = Math.max(this.#completeAt, this.#openedAt, this.#shared.lagMeter.findTime(position));
    const lagMs = Math.ceil(performance.now() - this.#completeAt);
    return { kind: 'reached', position, completeAt: this.#shared.readClock().date - lagMs };
  }

  /** Whether the event must be passed on. Remembers its version, in order to recognize a repetition. */
  #isNewEvent(event: WatchEvent): boolean {
    if (event.kind === 'reached') return true;
    const { key, value, version } = event;
    // No node remembers the version of this change, so nothing is known about the key any more.
    if (version === undefined) this.#reportedVersions.delete(key);
    else if (this.#reportedVersions.has(key, version)) return false;
    else this.#reportedVersions.add(key, version, /* isDeletion */ value === null);
    return true;
  }

  /** Sending is deferred, because events arrive inside a step of the node, which is not reentrant. */
  #startSending(): void {
    clearTimeout(this.#positionTimer);
    this.#positionTimer = undefined;
    if (this.#isSending) return;
    this.#isSending = true;
    setImmediate(() => this.#sendToNext(this.#subscribers.values()));
  }

  #sendToNext(subscribers: Iterator<Subscriber>): void {
    for (let count = 0; count < SUBSCRIBERS_PER_TURN; count += 1) {
      const next = subscribers.next();
      if (next.done === true) return this.#afterPass();
      this.#sendTo(next.value);
    }
    setImmediate(() => this.#sendToNext(subscribers));
  }

  #sendTo(subscriber: Subscriber): void {
    const unsentCount = this.#eventCount - subscriber.eventCount;
    if (subscriber.isBlocked || unsentCount === 0) return;
    const events = this.#events.slice(-unsentCount);
    subscriber.eventCount = this.#eventCount;
    for (const event of events) if (event.kind === 'reached') subscriber.reached = event;
    subscriber.send(events);
  }

  /** Runs after each pass over the subscribers: frees buffered events, then sends again or settles. */
  #afterPass(): void {
    this.#isSending = false;
    if (this.#subscribers.size === 0) return;
    const unblocked = [...this.#subscribers].filter(({ isBlocked }) => !isBlocked);
    const hasUnblocked = unblocked.length > 0;
    const characters = countCharacters(this.#events);
    if (hasUnblocked && (this.#events.length > MAX_UNREAD_EVENTS || characters > MAX_UNREAD_CHARACTERS))
      this.#splitOffBlocked();
    this.#dropSentEvents();
    this.#hold(hasUnblocked ? 0 : countCharacters(this.#events));
    if (this.#heldCharacters > 0 && this.#shared.heldCharacters > this.#shared.getMaxHeldCharacters()) {
      for (const subscriber of this.#subscribers) subscriber.close();
      return;
    }
    // If all subscribers are blocked, credit is withheld, which stops the node from sending more.
    if (hasUnblocked) this.#returnCredit();
    // New events have arrived meanwhile, or a skipped subscriber has become unblocked.
    if (unblocked.some((subscriber) => subscriber.eventCount < this.#eventCount)) this.#startSending();
    else if (this.#events.length === 0) this.#settle();
  }

  #hold(characters: number): void {
    this.#shared.heldCharacters += characters - this.#heldCharacters;
    this.#heldCharacters = characters;
  }

  #returnCredit(): void {
    const credit = this.#usedCredit;
    // Reset first: a node that is the only replica delivers more events within the call.
    this.#usedCredit = 0;
    if (credit > 0) this.#runtime.requestMoreEvents(this.#watchId, credit);
  }

  #dropSentEvents(): void {
    let unsentCount = 0;
    for (const { eventCount } of this.#subscribers)
      unsentCount = Math.max(unsentCount, this.#eventCount - eventCount);
    this.#events.splice(0, this.#events.length - unsentCount);
  }

  /** Moves each blocked subscriber to a new feed at its position, so that it holds up no others. */
  #splitOffBlocked(): void {
    for (const subscriber of [...this.#subscribers]) {
      if (!subscriber.isBlocked || subscriber.eventCount === this.#eventCount) continue;
      const { selection } = this.#request;
      const { position: after, completeAt } = must(
        subscriber.reached,
        'position of a client that shares a feed',
      );
      this.#subscribers.delete(subscriber);
      new WatchFeed(
        this.#runtime,
        { selection, after, completeAt },
        this.#shared,
        /* credit until it reads again */ 0,
      ).add(subscriber);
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
    const settledFeed = this.#shared.settledFeeds.get(settledKey);
    if (settledFeed === undefined || settledFeed === this) {
      this.#shared.settledFeeds.set(settledKey, this);
      this.#settledKey = settledKey;
      return;
    }
    settledFeed.#completeAt = Math.max(settledFeed.#completeAt, this.#completeAt);
    settledFeed.#reportedVersions.addAll(this.#reportedVersions);
    for (const subscriber of this.#subscribers) settledFeed.add(subscriber);
    this.#subscribers.clear();
    this.#end();
  }

  #unsettle(): void {
    if (this.#settledKey !== undefined) this.#shared.settledFeeds.delete(this.#settledKey);
    this.#settledKey = undefined;
  }
}

function countCharacters(events: readonly FeedEvent[]): number {
  return events.reduce((sum, event) => sum + (event.kind === 'changed' ? (event.value?.length ?? 0) : 0), 0);
}
