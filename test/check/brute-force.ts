import type { Json } from '../../src/base/lib/json.ts';
import { type History, type Operation, operationAt } from '../../src/check/history/history.ts';

const IMPOSSIBLE = Symbol('impossible');
type State = Json | undefined | typeof IMPOSSIBLE;

/** Checks linearizability by its definition: tries every order of the operations on one object. */
export function bruteForce(history: History, initial: Json | undefined): boolean {
  const operations = Array.from({ length: history.size }, (_, id) => operationAt(history, id));
  return extend(
    operations.filter((operation) => operation.outcome !== 'failed'),
    initial,
  );
}

/** Whether the remaining operations have a legal order from this state on. */
function extend(remaining: readonly Operation[], state: Json | undefined): boolean {
  if (remaining.every((operation) => operation.outcome === 'unknown')) return true;
  const firstReturn = Math.min(...remaining.map((operation) => operation.return ?? Number.POSITIVE_INFINITY));
  return remaining.some((operation) => {
    if (operation.call > firstReturn) return false;
    const nextState = apply(operation, state);
    return (
      nextState !== IMPOSSIBLE &&
      extend(
        remaining.filter((other) => other !== operation),
        nextState,
      )
    );
  });
}

function apply(operation: Operation, state: Json | undefined): State {
  switch (operation.verb) {
    case 'read':
    case 'get':
      return operation.outcome === 'unknown' || operation.observed === state ? state : IMPOSSIBLE;
    case 'write':
    case 'put':
      return operation.written;
    case 'cas':
      return operation.observed === state ? operation.written : IMPOSSIBLE;
    case 'append':
      return `${state ?? ''}${operation.written}`;
    case 'create':
      return state === undefined ? operation.written : IMPOSSIBLE;
    case 'update':
      return state === undefined ? IMPOSSIBLE : operation.written;
    case 'delete':
      return state === undefined ? IMPOSSIBLE : undefined;
  }
}
