import { plainSeats } from '../membership/seat.ts';

/** The members of a ring, as two arrays of equal length: member `ids[i]` has the seat `seats[i]`. */
export interface RingMembers {
  /** Distinct identities. */
  readonly ids: Int32Array;
  /** The `Seat` of each member: its zone and weight. */
  readonly seats: Int32Array;
}

/** Members without zones, all with weight 1. */
export function plainMembers(ids: Iterable<number>): RingMembers {
  const rows = Int32Array.from(ids);
  return { ids: rows, seats: plainSeats(rows.length) };
}
