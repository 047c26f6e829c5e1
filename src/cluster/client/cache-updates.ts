import type { Cache } from './cache.ts';
import type { StreamResult } from './connections.ts';
import { parseChange, parseEvents } from './events.ts';
import { backOff } from './retry.ts';

/**
 * Keeps a client's cache coherent by watching the cached prefix, until the client is closed. If the stream
 * ends, it moves on to the next node. Changes during the gap are missed, so the cache must then revalidate
 * its entries.
 *
 * Connection errors are retried and never reject the returned promise.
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
  // Start at a random node, so that clients with the same node list spread out.
  const firstNodeIndex = Math.floor(Math.random() * options.addresses().length);
  for (let attempt = 0; !options.isClosed(); attempt += 1) {
    const addresses = options.addresses();
    const stream = await options.open(addresses[(firstNodeIndex + attempt) % addresses.length] ?? '', path);
    // The status is not checked: the body of an error response has no events, and simply ends.
    if (stream.kind === 'opened')
      for await (const event of parseEvents(stream.body)) {
        // `reached` reports a position, which shows that the watch is established.
        if (event.get('event') === 'reached') cache.trust();
        else if (event.get('event') === 'changed')
          cache.applyChange(parseChange(event, /* position */ undefined));
      }
    cache.distrust();
    await backOff(attempt);
  }
}
