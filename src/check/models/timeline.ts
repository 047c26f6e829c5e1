/** Helpers for model checkers that walk through calls and returns in time order. */

import { findMax } from '../collections.ts';
import type { ClientOperation } from '../operation.ts';
import type { ObjectHistory } from './object-model.ts';

export interface TimelineEvent {
  readonly operation: ClientOperation;
  /** True for the call of the operation, false for its return. */
  readonly isCall: boolean;
  /** The event's index in the history. */
  readonly position: number;
}

/**
 * Returns all calls and returns in time order. Failed operations are omitted, and an operation with an
 * unknown outcome has a call but no return.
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

/** Returns the event index of a successful operation's return, by which it took effect. Else Infinity. */
export function returnPosition({ outcome, return: returnedAt }: ClientOperation): number {
  return outcome === 'ok' && returnedAt !== undefined ? returnedAt : Number.POSITIVE_INFINITY;
}

/** Sort comparator: by `returnPosition`, earliest first. */
export function compareReturns(a: ClientOperation, b: ClientOperation): number {
  return returnPosition(a) - returnPosition(b);
}

/** Returns the operation with the earliest return, or undefined if there are no operations. */
export function findFirstToReturn(operations: Iterable<ClientOperation>): ClientOperation | undefined {
  return findMax(operations, (a, b) => compareReturns(b, a));
}
