import { narrow, uint } from '../../base/codec/basic.ts';
import type { Seat } from '../node/core/membership/seat.ts';

/** A seat packs a node's zone (below 2^20) and weight as `zone * WEIGHT_LIMIT + weight`. */
const SEAT_LIMIT = 0x4000_0000;
const WEIGHT_LIMIT = 1024;

const isSeat = (value: number): value is Seat => value % WEIGHT_LIMIT >= 1 && value < SEAT_LIMIT;

export const seat = narrow(uint, isSeat, 'a seat');
