import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { expectNumber } from './expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { createTimeline, returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/**
 * The `counter` model, after Jepsen's checker. A read must be at least the sum of the adds that returned
 * before it was called, and at most the sum of the adds called before it returned. Unlike Jepsen's checker,
 * this one also supports negative amounts, which affect the bounds the opposite way.
 */
export const counter = {
  name: 'counter',
  claim: 'every read lies between what was certainly and what was possibly added',
  verbs: ['add', 'increment', 'decrement', 'read'],
  initialType: 'a number',
  autoDetect: (operations) =>
    operations.some(({ f }) => f === 'increment' || f === 'decrement') ||
    (operations.some(({ f }) => f === 'add') &&
      operations.some(({ f, output }) => f === 'read' && typeof output === 'number')),
  judge: (histories, options) => judgeEach(histories, (operations) => judgeReadBounds(operations, options)),
} as const satisfies ObjectModel;

/** Returns the signed amount that the operation adds. `increment` and `decrement` default to a step of 1. */
export function getAmount(operation: ClientOperation): number {
  const { f, input } = operation;
  if (f === 'add') return expectNumber(operation, input);
  const amount = input === undefined || input === null ? 1 : expectNumber(operation, input);
  return f === 'increment' ? amount : -amount;
}

/** Returns the value of a successful read, or undefined for any other operation. */
export function getReadValue(operation: ClientOperation): number | undefined {
  const { f, outcome, output } = operation;
  return f === 'read' && outcome === 'ok' ? expectNumber(operation, output) : undefined;
}

/** Returns the counter's initial value, which defaults to 0. */
export function getInitialValue({ initial = 0 }: ModelOptions): number {
  return typeof initial === 'number' ? initial : 0;
}

/** Running totals of positive and negative amounts. `subtracted` is zero or negative. */
interface Sums {
  readonly added: number;
  readonly subtracted: number;
}

const ZERO_SUMS: Sums = { added: 0, subtracted: 0 };

/** Checks that each read lies within the bounds set by earlier and concurrent adds. */
export function judgeReadBounds(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const initialValue = getInitialValue(options);
  // For each read, the totals of the operations that had returned when it was called.
  const completedSumsAtCall = new Map<ClientOperation, Sums>();
  let completedSums = ZERO_SUMS;
  let calledSums = ZERO_SUMS;
  for (const { operation, isCall } of createTimeline(operations)) {
    if (operation.f !== 'read') {
      if (isCall) calledSums = addAmount(calledSums, getAmount(operation));
      else completedSums = addAmount(completedSums, getAmount(operation));
      continue;
    }
    if (isCall) completedSumsAtCall.set(operation, completedSums);
    const value = isCall ? undefined : getReadValue(operation);
    if (value === undefined) continue;
    const completedBeforeCall = completedSumsAtCall.get(operation) ?? ZERO_SUMS;
    // The minimum has every pending subtraction take effect, and no pending addition. The maximum is the
    // reverse.
    const min = initialValue + completedBeforeCall.added + calledSums.subtracted;
    const max = initialValue + calledSums.added + completedBeforeCall.subtracted;
    if (value < min) return createTooLowVerdict(operations, operation, value, initialValue, min);
    if (value > max) {
      const why = `a read returned ${value}, but the counter was at most ${max}`;
      return createBrokenVerdict('read too high', why, [operation]);
    }
  }
  return holds;
}

function addAmount({ added, subtracted }: Sums, amount: number): Sums {
  return amount > 0 ? { added: added + amount, subtracted } : { added, subtracted: subtracted + amount };
}

/** Maximum number of adds to show as evidence. */
const MAX_WITNESS_ADDS = 6;

/** Reports a read below its lower bound, with the fewest completed adds that prove it, if a few suffice. */
function createTooLowVerdict(
  operations: ObjectHistory,
  read: ClientOperation,
  value: number,
  initialValue: number,
  min: number,
): ModelVerdict {
  const why = `a read returned ${value}, but the counter was at least ${min}`;
  const adds = operations.filter(
    (operation) => operation.f !== 'read' && returnPosition(operation) < read.call,
  );
  const largestAdds = adds.sort((a, b) => getAmount(b) - getAmount(a)).slice(0, MAX_WITNESS_ADDS);
  // Adds prove a lower bound only if nothing was ever subtracted.
  const addsAreProof =
    sumAmounts(largestAdds) + initialValue > value &&
    operations.every((operation) => operation.f === 'read' || getAmount(operation) >= 0);
  // Drop the smallest add as long as the rest still exceed the value.
  while (addsAreProof && sumAmounts(largestAdds.slice(0, -1)) + initialValue > value) largestAdds.pop();
  return createBrokenVerdict('read too low', why, addsAreProof ? [...largestAdds, read] : [read]);
}

function sumAmounts(operations: ObjectHistory): number {
  return operations.reduce((sum, operation) => sum + getAmount(operation), 0);
}
