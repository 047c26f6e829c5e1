import type { RequestId } from '../../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../../base/model/operation.ts';
import { type Tick, type Ticks, ticks } from '../../../base/model/time.ts';

/** A client operation together with its timing, as passed to the protocol that coordinates it. */
export interface ClientRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  /** The arrival time by this node's clock. Values that had expired by then are treated as absent. */
  readonly receivedAt: Tick;
  /** The time by which the client gets a reply. Unchanged if the operation moves to another protocol. */
  readonly deadline: Tick;
}

/** The minimum throughput assumed for networks and disks. With 1 ms ticks, this is about 4 MB/s. */
const CHARACTERS_PER_TICK = 4_096;

/**
 * Returns the extra time that an operation gets for sending and storing a large value.
 * @param storedValue this node's value for the key, which is used to estimate the size of a read
 */
export function getTransferTicks(operation: Operation, storedValue: string | null | undefined): Ticks {
  const value = writtenValue(operation) ?? storedValue;
  return ticks(Math.floor((value?.length ?? 0) / CHARACTERS_PER_TICK));
}
