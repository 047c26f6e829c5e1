import { assert } from '../../lib/assert.ts';
import type { Brand } from '../../lib/numbers.ts';

/**
 * Where a member stands on the ring: its zone (failure domain) and its weight, packed into one number so that an
 * Int32Array can hold them. Fixed for one incarnation.
 */
export type Seat = Brand<number, 'Seat'>;

/** Weights are below this. A seat is `zone * WEIGHT_LIMIT + weight`. */
const WEIGHT_LIMIT = 1024;
/** Zones are below this: 2^20. */
const ZONE_LIMIT = 0x10_0000;

/** The seat of a member without a zone and with the usual number of tokens. */
export const PLAIN_SEAT = seat(0, 1);

/**
 * @param zone 0 … 2^20 − 1; members of one zone are expected to fail together; 0 if it is unknown
 * @param weight 1 … 1023: how many times the usual number of tokens
 */
export function seat(zone: number, weight: number): Seat {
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

/** Plain seats for this many members. */
export function plainSeats(members: number): Int32Array {
  return new Int32Array(members).fill(PLAIN_SEAT);
}
