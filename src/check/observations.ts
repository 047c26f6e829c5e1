/** Tells whether a history has any result that a model could reject. Without one, a pass would prove nothing. */
import { isList } from '../base/lib/json.ts';
import { createValueError } from './models/expect-value.ts';
import type { ClientOperation } from './operation.ts';
import { type Undecided, vacuous } from './verdict.ts';

/** These succeed in any state, so their success shows nothing. */
const BLIND_VERBS = new Set([
  'write',
  'put',
  'append',
  'delete',
  'add',
  'increment',
  'decrement',
  'enqueue',
  'transfer',
  'w',
]);

/** These exist for their result. A `get` or a `dequeue` without one has found nothing. */
const RESULT_VERBS = new Set(['read', 'drain', 'generate', 'echo']);

export const NO_SUCCESSFUL_READ = 'no read ended ok, so the writes cannot be checked';

function isObserver({ f, input, output }: ClientOperation): boolean {
  if (f !== 'txn') return !BLIND_VERBS.has(f);
  const steps = output ?? input ?? null;
  return isList(steps) && steps.some((step) => isList(step) && !BLIND_VERBS.has(String(step[0])));
}

/** Returns the verdict for a history without an observation, or undefined if it has one. */
export function findMissingObservation(operations: Iterable<ClientOperation>): Undecided | undefined {
  let hasSuccess = false;
  let hasObserver = false;
  for (const operation of operations) {
    const observes = isObserver(operation);
    if (observes && operation.outcome === 'ok') return undefined;
    hasSuccess ||= operation.outcome === 'ok';
    hasObserver ||= observes;
  }
  if (!hasSuccess) return vacuous('no operation ended ok, so there is nothing to check');
  return vacuous(hasObserver ? NO_SUCCESSFUL_READ : 'nothing was read, so the writes cannot be checked');
}

/** @throws HistoryError if an operation that exists for its result succeeded without one */
export function requireResults(operations: readonly ClientOperation[]): void {
  const empty = operations.find(
    ({ f, outcome, output }) => outcome === 'ok' && output === undefined && RESULT_VERBS.has(f),
  );
  if (empty !== undefined)
    throw createValueError(empty, undefined, 'the result in its ok, even if that is null');
}
