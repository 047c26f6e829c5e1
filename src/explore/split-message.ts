import type { SingleMessage } from '../core/message.ts';
import { unbundle } from '../core/outbox.ts';
import type { AnyMessage } from '../trace/custom-protocol.ts';

/**
 * Unpacks a store message, which may be a bundle. Returns an empty array for a custom protocol (`guest`)
 * message.
 */
export function splitMessage(message: AnyMessage): readonly SingleMessage[] {
  return message.kind === 'guest' ? [] : unbundle(message);
}

/**
 * Whether a custom protocol's message or note contains one of the keys, as a JSON string or as a whole word.
 */
export function mentionsKey(keys: Iterable<string>, text: string): boolean {
  for (const key of keys)
    if (text.includes(JSON.stringify(key)) || text.split(/[^\w-]+/).includes(key)) return true;
  return false;
}
