import type { Level, Operation } from '../operation.ts';
import type { Settings } from '../settings.ts';

/**
 * The protocol that executes an operation: `SingleReads`, `Coordinator`, `AtomicRegister` or
 * `ConsensusRegister`, respectively.
 */
type Protocol = 'single' | 'quorum' | 'atomic' | 'consensus';

/**
 * Selects the protocol for an operation and its consistency level. Compare-and-set always needs consensus. So
 * do create, update and delete at level `linearizable`, because a read/write register cannot decide between
 * competing writers (Herlihy, "Wait-free synchronization", TOPLAS 1991).
 */
export function chooseProtocol(operation: Operation, settings: Settings): Protocol {
  const level: Level = operation.level ?? settings.level;
  const { kind } = operation;
  if (kind === 'cas' || level === 'cas') return 'consensus';
  if (level === 'linearizable') return kind === 'read' || kind === 'put' ? 'atomic' : 'consensus';
  return level === 'one' && kind === 'read' ? 'single' : 'quorum';
}

/** How many replicas must succeed: one, the configured quorum, or a strict majority. */
export type QuorumSize = 'one' | 'quorum' | 'majority';

/** Returns the quorum size for an operation at level `one` or `quorum`. */
export function chooseQuorumSize(operation: Operation, settings: Settings): QuorumSize {
  return (operation.level ?? settings.level) === 'one' ? 'one' : 'quorum';
}
