import type { Cache } from './cache.ts';
import type { StreamResult } from './connections.ts';
import { parseChange, parseEvents } from './events.ts';
import { backOff } from './retry.ts';

/**
 * Keeps a cache current by watching its keys, at one node after the other, until the client is closed. Changes
 * between two watches are missed, so copies from before the second one are not used unconfirmed. An error of a node
 * never rejects the promise.
 */
export async function keepCacheCurrent(
  cache: Cache,
  options: {
    readonly prefix: string;
    readonly addresses: () => readonly string[];
    readonly open: (address: string, path: string) => Promise<StreamResult>;
    readonly isClosed: () => boolean;
  },
): Promise<void> {
  const path = `/watch?${new URLSearchParams({ prefix: options.prefix, after: 'now' })}`;
  // Random, so that clients with the same list of nodes do not all use the first one.
  const firstNodeIndex = Math.floor(Math.random() * options.addresses().length);
  for (let attempt = 0; !options.isClosed(); attempt += 1) {
    const addresses = options.addresses();
    const opened = await options.open(addresses[(firstNodeIndex + attempt) % addresses.length] ?? '', path);
    try {
      if (opened.kind === 'opened')
        for await (const event of parseEvents(opened.body)) {
          if (event.get('event') === 'reached') cache.trust();
          else if (event.get('event') === 'changed') cache.applyChange(parseChange(event, undefined));
        }
    } catch (error) {
      // Errors with a code are those of the connection: the next node is tried. Others are bugs.
      if (!(error instanceof Error && 'code' in error)) throw error;
    }
    cache.distrust();
    await backOff(attempt);
  }
}
