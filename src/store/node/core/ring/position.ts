import { createPrefixedHash, finishHash, hashText, mixHash } from '../../../../base/lib/hash.ts';
import type { Key, NodeId } from '../../../../base/model/ids.ts';
import { isReserved, RESERVED_PREFIX } from '../../../../base/model/reserved-keys.ts';

/**
 * A 64-bit position on the consistent-hash ring, split into two unsigned 32-bit halves because JavaScript
 * numbers are exact only up to 2^53.
 */
export interface RingPosition {
  readonly high: number;
  readonly low: number;
}

// Arbitrary seeds for independent hashes. They determine which nodes store a key, so they must never change.
const NODE_HIGH_SEED = 0x3c6ef372;
const NODE_LOW_SEED = 0x1b873593;
/** Seed of the hash that gives the upper half of a key's position. */
export const KEY_HIGH_SEED = 0x2545f491;
const KEY_LOW_SEED = 0x6c8e9cf5;
const hashReservedKey = createPrefixedHash(RESERVED_PREFIX, KEY_HIGH_SEED);

/** Returns the position of a node's `index`-th token (virtual node), regardless of the other members. */
export function tokenPosition(node: NodeId, index: number): RingPosition {
  return {
    high: finishHash(mixHash(mixHash(NODE_HIGH_SEED, node), index)) >>> 0,
    low: finishHash(mixHash(mixHash(NODE_LOW_SEED, node), index)) >>> 0,
  };
}

export function keyPosition(key: Key): RingPosition {
  return { high: keyHigh(key), low: hashText(key, KEY_LOW_SEED) >>> 0 };
}

/** Returns just the upper half of a key's position, which is almost always enough to find its token. */
export function keyHigh(key: Key): number {
  return (isReserved(key) ? hashReservedKey(key) : hashText(key, KEY_HIGH_SEED)) >>> 0;
}
