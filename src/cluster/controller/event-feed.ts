import type { ServerResponse } from 'node:http';
import { startEventStream } from '../server/rest/event-stream.ts';

const POLL_INTERVAL_MS = 1_000;

/** The result of one poll: each event's name and current value. */
export type Events = AsyncIterable<readonly [event: string, value: unknown]>;

/** Receives an event's name and its value as JSON. */
export type Listener = (event: string, json: string) => void;

/**
 * Turns the polled state of the cluster into change events for the dashboard. A new subscriber first gets the
 * latest value of every event. Polling runs only while there are subscribers.
 */
export class EventFeed {
  readonly #readEvents: () => Events;
  readonly #latestValues = new Map<string, string>();
  readonly #listeners = new Set<Listener>();
  #isPolling = false;
  #wake: () => void = () => {};

  constructor(readEvents: () => Events) {
    this.#readEvents = readEvents;
  }

  /** Adds a listener and returns a function that removes it. */
  subscribe(listener: Listener): () => void {
    for (const [event, json] of this.#latestValues) listener(event, json);
    this.#listeners.add(listener);
    if (!this.#isPolling) void this.#poll();
    return () => {
      this.#listeners.delete(listener);
      // Wake the polling loop, so that it ends at once.
      if (this.#listeners.size === 0) this.#wake();
    };
  }

  /** Triggers a poll now. Called when something is known to have changed. */
  refresh(): void {
    this.#wake();
  }

  async #poll(): Promise<void> {
    this.#isPolling = true;
    while (this.#listeners.size > 0) {
      // Started before reading, so that a `refresh` during the read triggers another poll.
      const nextPoll = this.#waitForNextPoll();
      for await (const [event, value] of this.#readEvents()) this.#publish(event, JSON.stringify(value));
      await nextPoll;
    }
    // The values go stale while nobody polls, so the next subscriber must not get them.
    this.#latestValues.clear();
    this.#isPolling = false;
  }

  #publish(event: string, json: string): void {
    if (this.#latestValues.get(event) === json) return;
    this.#latestValues.set(event, json);
    for (const listener of this.#listeners) listener(event, json);
  }

  /** Resolves after the poll interval, or earlier if `#wake` is called. */
  #waitForNextPoll(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, POLL_INTERVAL_MS);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}

/** A client that falls this far behind is disconnected. It can reconnect. */
const MAX_UNREAD_BYTES = 4_000_000;

/** Handles `GET /cluster/events`: streams the feed as server-sent events. */
export function streamEvents(eventFeed: EventFeed, response: ServerResponse): void {
  if (!startEventStream(response)) return;
  const unsubscribe = eventFeed.subscribe((event, json) => {
    response.write(`event: ${event}\ndata: ${json}\n\n`);
    if (response.writableLength > MAX_UNREAD_BYTES) response.destroy();
  });
  response.once('close', unsubscribe);
}
