/**
 * A member record is what SWIM gossips about one member: this many 32-bit words. A message holds its records in one
 * Int32Array, so thousands are read without making an object for each.
 *
 * Records of a member are ordered by (incarnation, refutation, standing), and the highest one counts. So the order in
 * which they arrive does not matter.
 * Source: Das, Gupta, Motivala, SWIM, DSN 2002, §4.2.
 */
export const RECORD_WORDS = 6;

// Positions of the words in a record. The first word is the identity of the member.
export const INCARNATION = 1;
/** How often the member has refuted suspicions since it started. The SWIM paper calls this its incarnation number. */
export const REFUTATION = 2;
export const SEAT = 3;
/** Whether the member is alive, suspected or down: one of `STANDINGS`. */
export const STANDING = 4;
/** In a record of a suspected member, the node whose probe got no reply; 0 if none is named. */
export const ACCUSER = 5;

/** Values of the word STANDING. */
export const STANDINGS = { alive: 0, suspected: 1, down: 2 } as const;
