import type { Level, Operation } from '../../../base/model/operation.ts';
import { hasCapacity } from '../cache/cache-settings.ts';
import type { Settings } from '../settings.ts';

/** The algorithm that executes an operation. */
type Protocol =
  | 'single' // `SingleReads`
  | 'quorum' // `Coordinator`
  | 'atomic' // `AtomicRegister`
  | 'consensus'; // `ConsensusRegister`

/**
 * Selects the protocol for an operation and its consistency level. Compare-and-set always needs consensus,
 * and level `cas` asks for it on any operation. Create, update and delete need it at level `linearizable`,
 * because a read/write register cannot decide between competing writers (Herlihy, "Wait-free
 * synchronization", 1991).
 */
export function chooseProtocol(operation: Operation, settings: Settings): Protocol {
  const level: Level = operation.level ?? settings.level;
  const { kind } = operation;
  if (kind === 'cas' || level === 'cas') return 'consensus';
  if (level === 'linearizable') return kind === 'read' || kind === 'put' ? 'atomic' : 'consensus';
  return level === 'one' && kind === 'read' ? 'single' : 'quorum';
}

/** Whether one replica is enough for an operation at level `one` or `quorum`. */
export function usesOneReplica(operation: Operation, settings: Settings): boolean {
  // One replica may have evicted the value that the others hold.
  if (operation.kind === 'delete' && hasCapacity(settings)) return false;
  return (operation.level ?? settings.level) === 'one';
}
