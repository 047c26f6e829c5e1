/** Names the other end of a client's operation, but only as far as it is known. */
import { findServer, type RareEvent } from '../event.ts';
import type { Wording } from './wording.ts';

export function nameCallee(
  event: { readonly node: number; readonly client?: number },
  wording: Wording,
  style: 'name' | 'label' = 'name',
): string {
  return wording.ownClient && event.client !== undefined ? wording.ownClient : wording[style](event.node);
}

export function nameReplier(event: RareEvent, wording: Wording, style: 'name' | 'label' = 'name'): string {
  const server = findServer(event);
  return server === undefined ? (wording.ownClient ?? 'the adapter') : wording[style](server);
}
