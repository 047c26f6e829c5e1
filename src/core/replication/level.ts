import type { Level, Operation } from '../operation.ts';
import type { Settings } from '../settings.ts';

/** The protocol that carries out an operation. */
type RequestPath = 'single' | 'quorum' | 'atomic' | 'register';

/**
 * Selects the protocol for the consistency level of an operation. Conditional operations of level `linearizable` need
 * consensus too, since registers with only reads and writes cannot decide between two competing writers (Herlihy,
 * Wait-free synchronization, TOPLAS 1991). Compare-and-set always uses consensus.
 */
export function choosePath(operation: Operation, settings: Settings): RequestPath {
  const level: Level = operation.level ?? settings.level;
  const { kind } = operation;
  if (kind === 'cas' || level === 'cas') return 'register';
  if (level === 'linearizable') return kind === 'read' || kind === 'put' ? 'atomic' : 'register';
  return level === 'one' && kind === 'read' ? 'single' : 'quorum';
}

/** How many replicas of a key must succeed. */
export type QuorumSize = 'one' | 'quorum' | 'majority';

/** The size of the quorum for the levels `one` and `quorum`. */
export function chooseQuorumSize(operation: Operation, settings: Settings): QuorumSize {
  return (operation.level ?? settings.level) === 'one' ? 'one' : 'quorum';
}
