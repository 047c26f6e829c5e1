import { createDefaultSeats } from '../../../src/store/node/core/membership/seat.ts';
import type { RingMembers } from '../../../src/store/node/core/ring/ring-members.ts';

/** Creates members that have no zone and weight 1. */
export function plainMembers(ids: Iterable<number>): RingMembers {
  const idArray = Int32Array.from(ids);
  return { ids: idArray, seats: createDefaultSeats(idArray.length) };
}
