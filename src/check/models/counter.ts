import type { ClientOperation } from '../operation.ts';
import { holds } from '../verdict.ts';
import { expectNumber } from './expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from './object-model.ts';
import { collectVerbs } from './search/judge-linearizable.ts';
import { createTimeline, returnPosition } from './timeline.ts';
import { createBrokenVerdict, judgeEach } from './verdicts.ts';

/**
 * Jepsen's `counter` checker: a read is at least the sum of the adds that had ended when it was called, and at
 * most the sum of those that were called before it ended. Unlike Jepsen's, it also accepts subtractions; for
 * them the bounds are swapped.
 */
export const counter = {
  name: 'counter',
  claim: 'every read lies between what was certainly and what was possibly added',
  verbs: ['add', 'increment', 'decrement', 'read'],
  initial: 'a number',
  isLikely: (operations) =>
    operations.some(({ f }) => f === 'increment' || f === 'decrement') ||
    (collectVerbs(operations).has('add') &&
      operations.some(({ f, output }) => f === 'read' && typeof output === 'number')),
  judge: (objects, options) => judgeEach(objects, (operations) => judgeReads(operations, options)),
} as const satisfies ObjectModel;

/**
 * The amount that the operation adds to the counter: the value of `add`; 1 or the value for `increment`, the same
 * subtracted for `decrement`.
 */
export function getAmount(operation: ClientOperation): number {
  const { f, input } = operation;
  if (f === 'add') return expectNumber(operation, input);
  const amount = input === undefined || input === null ? 1 : expectNumber(operation, input);
  return f === 'increment' ? amount : -amount;
}

/** The value that was read; `undefined` if the result of the read is unknown. */
export function getReadValue(operation: ClientOperation): number | undefined {
  const { f, outcome, output } = operation;
  return f === 'read' && outcome === 'ok' && output !== undefined
    ? expectNumber(operation, output)
    : undefined;
}

/** The initial value of the counter. */
export function getInitialValue({ initial = 0 }: ModelOptions): number {
  return typeof initial === 'number' ? initial : 0;
}

/** The sum of some additions, and that of some subtractions, which is negative. */
interface Sums {
  readonly added: number;
  readonly subtracted: number;
}

const zeroSums: Sums = { added: 0, subtracted: 0 };

/** Checks that each read lies within the bounds that the adds before and during it allow. */
export function judgeReads(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const initialValue = getInitialValue(options);
  /** For each read, the sums of the operations that had ended when it was called. */
  const endedAtCall = new Map<ClientOperation, Sums>();
  let ended = zeroSums;
  let called = zeroSums;
  for (const { operation, isCall } of createTimeline(operations)) {
    if (operation.f !== 'read') {
      if (isCall) called = addAmount(called, getAmount(operation));
      else ended = addAmount(ended, getAmount(operation));
      continue;
    }
    if (isCall) endedAtCall.set(operation, ended);
    const value = isCall ? undefined : getReadValue(operation);
    if (value === undefined) continue;
    const certain = endedAtCall.get(operation) ?? zeroSums;
    const min = initialValue + certain.added + called.subtracted;
    const max = initialValue + called.added + certain.subtracted;
    if (value < min) return createTooLowVerdict(operations, operation, { value, initialValue, min });
    if (value > max)
      return createBrokenVerdict('read too high', `a read returned ${value}, and there was ${max} at most`, [
        operation,
      ]);
  }
  return holds;
}

function addAmount({ added, subtracted }: Sums, amount: number): Sums {
  return amount > 0 ? { added: added + amount, subtracted } : { added, subtracted: subtracted + amount };
}

/** Maximum number of adds in a witness. */
const MAX_SHOWN = 6;

function createTooLowVerdict(
  operations: ObjectHistory,
  read: ClientOperation,
  {
    value,
    initialValue,
    min,
  }: { readonly value: number; readonly initialValue: number; readonly min: number },
): ModelVerdict {
  const why = `a read returned ${value}, and there was ${min} at least`;
  const adds = operations.filter(
    (operation) => operation.f !== 'read' && returnPosition(operation) < read.call,
  );
  const largestAdds = adds.sort((a, b) => getAmount(b) - getAmount(a)).slice(0, MAX_SHOWN);
  const isShown =
    sumAmounts(largestAdds) + initialValue > value &&
    operations.every((operation) => operation.f === 'read' || getAmount(operation) >= 0);
  while (isShown && sumAmounts(largestAdds.slice(0, -1)) + initialValue > value) largestAdds.pop();
  return createBrokenVerdict('read too low', why, isShown ? [...largestAdds, read] : [read]);
}

function sumAmounts(operations: ObjectHistory): number {
  return operations.reduce((sum, operation) => sum + getAmount(operation), 0);
}
