/**
 * The isolation levels of transactions, by the names that Elle gives them. Definitions follow Adya, "Weak
 * consistency", 1999, without predicate reads; Bailis et al., "Highly available transactions", VLDB 2014; and
 * Daudjee and Salem, ICDE 2004 and VLDB 2006 (the strong levels).
 */

import type { IsolationLevel } from '../../base/model/guarantees.ts';

/** The levels that form a chain, weakest first. Each forbids everything that the previous ones forbid. */
export const LEVEL_CHAIN = [
  'read-uncommitted',
  'read-committed',
  'monotonic-atomic-view',
  'snapshot-isolation',
  'serializable',
  'strict-serializable',
] as const;

/** What else the order of the transactions must respect, weakest first. */
const CLIENT_ORDERS = ['nothing', 'sessions', 'real-time'] as const;

interface LevelDefinition {
  /** The strongest level of the chain that this one includes. */
  readonly base: (typeof LEVEL_CHAIN)[number];
  readonly respects: (typeof CLIENT_ORDERS)[number];
}

export function defineLevel(level: IsolationLevel): LevelDefinition {
  switch (level) {
    case 'strong-session-snapshot-isolation':
      return { base: 'snapshot-isolation', respects: 'sessions' };
    case 'strong-snapshot-isolation':
      return { base: 'snapshot-isolation', respects: 'real-time' };
    // It differs from serializability only in reads of predicates, which these histories do not have.
    case 'repeatable-read':
      return { base: 'serializable', respects: 'nothing' };
    case 'strong-session-serializable':
      return { base: 'serializable', respects: 'sessions' };
    case 'strong-serializable':
    case 'strict-serializable':
      return { base: 'strict-serializable', respects: 'real-time' };
    default:
      return { base: level, respects: 'nothing' };
  }
}

/** Returns true if every history that satisfies `level` also satisfies `other`. */
export function includesLevel(level: IsolationLevel, other: IsolationLevel): boolean {
  const [strong, weak] = [defineLevel(level), defineLevel(other)];
  return (
    LEVEL_CHAIN.indexOf(strong.base) >= LEVEL_CHAIN.indexOf(weak.base) &&
    CLIENT_ORDERS.indexOf(strong.respects) >= CLIENT_ORDERS.indexOf(weak.respects)
  );
}
