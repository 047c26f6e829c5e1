/**
 * The size of a SWIM member record, in 32-bit words. A record is what nodes gossip about one member:
 *
 * `[MEMBER, INCARNATION, REFUTATION, SEAT, STATUS, ACCUSER]`
 *
 * A message packs its records into one `Int32Array`, which avoids an object per record. The records of a
 * member are ordered by (incarnation, refutation, status) and the highest wins, so they may arrive in any
 * order.
 * Source: Das, Gupta and Motivala, SWIM, DSN 2002, §4.2.
 */
export const RECORD_WORDS = 6;

// The offsets of the fields within a record.

/** The member's node ID. */
export const MEMBER = 0;
/** The member's boot count. */
export const INCARNATION = 1;
/** Raised by the member to refute a suspicion. The SWIM paper calls this the incarnation number. */
export const REFUTATION = 2;
/** The member's zone and weight; see `Seat`. */
export const SEAT = 3;
/** Whether the member is alive, suspected or down: one of `STATUSES`. */
export const STATUS = 4;
/** For a suspected member, the node whose probe went unanswered. Otherwise `NO_ACCUSER`. */
export const ACCUSER = 5;

/** Node IDs start at 1, so 0 is free to mean that nobody accuses the member. */
export const NO_ACCUSER = 0;

/** The values of the `STATUS` field, in order of precedence. */
export const STATUSES = { alive: 0, suspected: 1, down: 2 } as const;
