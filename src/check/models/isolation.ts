/**
 * The transaction isolation levels, weakest first. Each forbids everything that the previous levels forbid.
 * Definitions follow Adya, "Weak consistency", 1999, without predicate reads.
 */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const;

export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

export function isWeaker(level: IsolationLevel, than: IsolationLevel): boolean {
  return ISOLATION_LEVELS.indexOf(level) < ISOLATION_LEVELS.indexOf(than);
}

/** Returns the next weaker level, or undefined for the weakest. */
export function levelBelow(level: IsolationLevel): IsolationLevel | undefined {
  return ISOLATION_LEVELS[ISOLATION_LEVELS.indexOf(level) - 1];
}
