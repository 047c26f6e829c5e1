/** The members of a consistent-hash ring, as parallel arrays: node `ids[i]` has the seat `seats[i]`. */
export interface RingMembers {
  /** Distinct node IDs. */
  readonly ids: Int32Array;
  /** Each member's `Seat`: its zone and weight, packed into an integer. */
  readonly seats: Int32Array;
}
