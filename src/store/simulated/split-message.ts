/** Looks into the messages of a trace, for the modules that filter events and explain failures. */

import type { AnyMessage } from '../../sim/trace/kinds.ts';
import type { SingleMessage } from '../node/message.ts';
import { unbundle } from '../node/outbox.ts';

/** Unpacks a store message, which may be a bundle. A custom protocol's (`guest`) message yields none. */
export function listStoreMessages(message: AnyMessage): readonly SingleMessage[] {
  return message.kind === 'guest' ? [] : unbundle(message);
}

/** Whether a custom protocol's message or log line has one of the keys, as a JSON string or a whole word. */
export function mentionsAnyKey(keys: Iterable<string>, text: string): boolean {
  for (const key of keys)
    if (text.includes(JSON.stringify(key)) || text.split(/[^\w-]+/).includes(key)) return true;
  return false;
}
