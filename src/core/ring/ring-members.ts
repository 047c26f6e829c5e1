import { createDefaultSeats } from '../membership/seat.ts';

/** The members of a consistent-hash ring, as parallel arrays: node `ids[i]` has the seat `seats[i]`. */
export interface RingMembers {
  /** Distinct node IDs. */
  readonly ids: Int32Array;
  /** Each member's `Seat`: its zone and weight, packed into an integer. */
  readonly seats: Int32Array;
}

/** Creates members that have no zone and weight 1. */
export function plainMembers(ids: Iterable<number>): RingMembers {
  const idArray = Int32Array.from(ids);
  return { ids: idArray, seats: createDefaultSeats(idArray.length) };
}
