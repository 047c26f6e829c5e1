/** The order in time of the calls and ends of operations. */
import type { ClientOperation } from '../operation.ts';
import type { ObjectHistory } from './object-model.ts';

export interface TimelineEvent {
  readonly operation: ClientOperation;
  /** Whether this is the call of the operation, or its end. */
  readonly isCall: boolean;
  readonly position: number;
}

/**
 * Calls and ends in order of time. Failed operations are left out, and those with an unknown result have no
 * end.
 */
export function createTimeline(operations: ObjectHistory): readonly TimelineEvent[] {
  const events = operations.flatMap((operation): readonly TimelineEvent[] => {
    if (operation.outcome === 'failed') return [];
    const call = { operation, isCall: true, position: operation.call };
    const end = returnPosition(operation);
    return end === Number.POSITIVE_INFINITY ? [call] : [call, { operation, isCall: false, position: end }];
  });
  return events.sort((a, b) => a.position - b.position);
}

/** Latest position at which the operation took effect: infinite if its result is unknown. */
export function returnPosition({ outcome, return: end }: ClientOperation): number {
  return outcome === 'ok' && end !== undefined ? end : Number.POSITIVE_INFINITY;
}

/** The operation with the earliest return. */
export function findFirstToEnd(operations: Iterable<ClientOperation>): ClientOperation | undefined {
  let firstEnded: ClientOperation | undefined;
  for (const operation of operations) {
    if (firstEnded === undefined || returnPosition(operation) < returnPosition(firstEnded))
      firstEnded = operation;
  }
  return firstEnded;
}
