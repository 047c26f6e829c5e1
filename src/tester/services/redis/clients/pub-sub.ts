import { createGlob } from '../data/glob.ts';
import { Collection } from '../protocol/reply.ts';
import type { Client } from './client.ts';

type Pattern = { readonly matches: (channel: string) => boolean; readonly clients: Set<Client> };

/** Tracks which Redis clients subscribe to which channels and patterns, and delivers messages to them. */
export class PubSub {
  readonly #channels = new Map<string, Set<Client>>();
  readonly #patterns = new Map<string, Pattern>();

  get patternCount(): number {
    return this.#patterns.size;
  }

  channels(): readonly string[] {
    return [...this.#channels.keys()];
  }

  subscriberCount(channel: string): number {
    return this.#channels.get(channel)?.size ?? 0;
  }

  subscribe(client: Client, channel: string): void {
    client.channels.add(channel);
    const clients = this.#channels.get(channel) ?? new Set();
    this.#channels.set(channel, clients.add(client));
  }

  unsubscribe(client: Client, channel: string): void {
    client.channels.delete(channel);
    const clients = this.#channels.get(channel);
    clients?.delete(client);
    if (clients?.size === 0) this.#channels.delete(channel);
  }

  subscribePattern(client: Client, patternText: string): void {
    client.patterns.add(patternText);
    const pattern = this.#patterns.get(patternText) ?? {
      matches: createGlob(patternText),
      clients: new Set(),
    };
    pattern.clients.add(client);
    this.#patterns.set(patternText, pattern);
  }

  unsubscribePattern(client: Client, patternText: string): void {
    client.patterns.delete(patternText);
    const clients = this.#patterns.get(patternText)?.clients;
    clients?.delete(client);
    if (clients?.size === 0) this.#patterns.delete(patternText);
  }

  unsubscribeAll(client: Client): void {
    for (const channel of [...client.channels]) this.unsubscribe(client, channel);
    for (const pattern of [...client.patterns]) this.unsubscribePattern(client, pattern);
  }

  /** Sends a message to the subscribers of the channel and of matching patterns. Returns their number. */
  publish(channel: string, message: string): number {
    let sentCount = 0;
    const send = (client: Client, items: readonly string[]): void => {
      client.send(new Collection('push', items));
      sentCount += 1;
    };
    for (const client of this.#channels.get(channel) ?? []) send(client, ['message', channel, message]);
    for (const [pattern, { matches, clients }] of this.#patterns) {
      if (!matches(channel)) continue;
      for (const client of clients) send(client, ['pmessage', pattern, channel, message]);
    }
    return sentCount;
  }
}
