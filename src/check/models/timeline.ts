/** Orders the calls and returns of operations by time. */
import type { ClientOperation } from '../operation.ts';
import type { ObjectHistory } from './object-model.ts';

export interface TimelineEvent {
  readonly operation: ClientOperation;
  /** True for the call of the operation, false for its return. */
  readonly isCall: boolean;
  /** The position of the event in the history. */
  readonly position: number;
}

/**
 * Lists all calls and returns in time order. Failed operations are omitted, and an operation with an unknown
 * result has a call but no return.
 */
export function createTimeline(operations: ObjectHistory): readonly TimelineEvent[] {
  const events = operations.flatMap((operation): readonly TimelineEvent[] => {
    if (operation.outcome === 'failed') return [];
    const call = { operation, isCall: true, position: operation.call };
    const returnedAt = returnPosition(operation);
    return returnedAt === Number.POSITIVE_INFINITY
      ? [call]
      : [call, { operation, isCall: false, position: returnedAt }];
  });
  return events.sort((a, b) => a.position - b.position);
}

/**
 * The latest position in the history at which the operation can have taken effect; infinity unless it succeeded.
 */
export function returnPosition({ outcome, return: returnedAt }: ClientOperation): number {
  return outcome === 'ok' && returnedAt !== undefined ? returnedAt : Number.POSITIVE_INFINITY;
}

/** The operation with the earliest return. */
export function findFirstToReturn(operations: Iterable<ClientOperation>): ClientOperation | undefined {
  let firstToReturn: ClientOperation | undefined;
  for (const operation of operations) {
    if (firstToReturn === undefined || returnPosition(operation) < returnPosition(firstToReturn))
      firstToReturn = operation;
  }
  return firstToReturn;
}
