import { assert } from '../lib/assert.ts';
import type { Brand, NodeId } from '../lib/numbers.ts';

export type { NodeId } from '../lib/numbers.ts';
export type Key = Brand<string, 'Key'>;
/** Number of a client request, unique at its coordinator. */
export type RequestId = Brand<number, 'RequestId'>;

export function nodeId(value: number): NodeId {
  assert(Number.isInteger(value) && value >= 1 && value <= 0x7fff_ffff, 'not a node identity:', value);
  // `| 0` makes it a small integer for V8. A float of the same value would take 16 bytes more in each version.
  return (value | 0) as NodeId;
}

/** Marks a text as a key of the store. */
export const key = (value: string): Key => value as Key;

export function requestId(value: number): RequestId {
  assert(Number.isSafeInteger(value) && value >= 0, 'not a request number:', value);
  return value as RequestId;
}

/** One shared empty list, since most operations need none. */
export const NO_NODES: readonly NodeId[] = [];
