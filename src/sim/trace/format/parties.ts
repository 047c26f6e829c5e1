/** Names the other end of a client's operation, but only as far as it is known. */
import { findServer, type RareEvent } from '../event.ts';
import type { Wording } from './wording.ts';

export function nameCallee(
  event: { readonly node: number; readonly client?: number },
  wording: Wording,
  style: 'name' | 'label' = 'name',
): string {
  return wording.hasAdapter && event.client !== undefined ? 'the adapter' : wording[style](event.node);
}

export function nameReplier(event: RareEvent, wording: Wording, style: 'name' | 'label' = 'name'): string {
  const server = findServer(event);
  return server === undefined ? 'the adapter' : wording[style](server);
}
