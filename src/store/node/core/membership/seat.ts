import { assert } from '../../../../base/lib/assert.ts';
import type { Brand } from '../../../../base/lib/numbers.ts';

/**
 * What decides a member's share of the hash ring: its zone (failure domain) and its weight. They are packed
 * as `zone * WEIGHT_LIMIT + weight`, so that an `Int32Array` can hold them; that is also why the getters take
 * any number. A seat changes only on a restart.
 */
export type Seat = Brand<number, 'Seat'>;

/** The exclusive upper bound of weights. */
const WEIGHT_LIMIT = 1024;
/** The exclusive upper bound of zones: 2^20. */
const ZONE_LIMIT = 0x10_0000;

/** The default seat: no zone, and weight 1. */
export const DEFAULT_SEAT = packSeat(0, 1);

/**
 * Packs a zone and a weight into a `Seat`. Throws if either is out of range.
 * @param zone members of one zone are expected to fail together. 0 means unknown.
 * @param weight a multiplier for the member's number of ring tokens, at least 1
 */
export function packSeat(zone: number, weight: number): Seat {
  assert(Number.isInteger(zone) && zone >= 0 && zone < ZONE_LIMIT, `not the number of a zone: ${zone}`);
  assert(Number.isInteger(weight) && weight >= 1 && weight < WEIGHT_LIMIT, `not a weight: ${weight}`);
  return (zone * WEIGHT_LIMIT + weight) as Seat;
}

export function getZone(seat: number): number {
  return Math.floor(seat / WEIGHT_LIMIT);
}

export function getWeight(seat: number): number {
  return seat % WEIGHT_LIMIT;
}

export function createDefaultSeats(count: number): Int32Array {
  return new Int32Array(count).fill(DEFAULT_SEAT);
}
