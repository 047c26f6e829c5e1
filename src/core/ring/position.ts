import { absorb, finish, hashText } from '../../lib/hash.ts';
import type { Key, NodeId } from '../ids.ts';

/**
 * One of the 2^64 positions on the ring, as two unsigned 32-bit halves, because a number in JavaScript is exact
 * only up to 2^53.
 */
export interface RingPosition {
  readonly high: number;
  readonly low: number;
}

// Seeds of independent hashes. Any others would do, but they decide which nodes hold a key, so they must not change.
const NODE_HIGH = 0x3c6ef372;
const NODE_LOW = 0x1b873593;
/** Seed of the hash that gives the upper half of a key's position. */
export const KEY_HIGH = 0x2545f491;
const KEY_LOW = 0x6c8e9cf5;

/** The position of the token of a node with this index. It depends on nothing else, so a token never moves. */
export function tokenPosition(node: NodeId, index: number): RingPosition {
  return {
    high: finish(absorb(absorb(NODE_HIGH, node), index)) >>> 0,
    low: finish(absorb(absorb(NODE_LOW, node), index)) >>> 0,
  };
}

export function keyPosition(key: Key): RingPosition {
  return { high: keyHigh(key), low: hashText(key, KEY_LOW) >>> 0 };
}

/** The upper half of a key's position, which is nearly always enough to compare. */
export function keyHigh(key: Key): number {
  return hashText(key, KEY_HIGH) >>> 0;
}
