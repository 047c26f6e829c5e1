import { assert } from '../lib/assert.ts';
import type { Brand, NodeId } from '../lib/numbers.ts';

export type { NodeId } from '../lib/numbers.ts';
/** A key of the store. */
export type Key = Brand<string, 'Key'>;
/** Identifies a client request. Unique only within the node that coordinates the request. */
export type RequestId = Brand<number, 'RequestId'>;

/** Casts a number to a `NodeId`. Throws unless it is a positive 32-bit signed integer. */
export function nodeId(value: number): NodeId {
  assert(Number.isInteger(value) && value >= 1 && value <= 0x7fff_ffff, 'not a node identity:', value);
  // `| 0` makes V8 store the ID as a small integer. A boxed double would add 16 bytes to every `Version`.
  return (value | 0) as NodeId;
}

/** Casts a string to a `Key`. */
export const key = (value: string): Key => value as Key;

/** Casts a number to a `RequestId`. Throws unless it is a non-negative integer. */
export function requestId(value: number): RequestId {
  assert(Number.isSafeInteger(value) && value >= 0, 'not a request number:', value);
  return value as RequestId;
}

/** A shared empty list, which avoids an allocation per operation. */
export const NO_NODES: readonly NodeId[] = [];
