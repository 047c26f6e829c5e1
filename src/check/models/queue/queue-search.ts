import { must } from '../../../lib/assert.ts';
import { canonicalText } from '../../../lib/json.ts';
import type { Budget } from '../../linearizable/round-robin.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelVerdict, ObjectHistory } from '../object-model.ts';
import type { SearchedObject } from '../search/search-objects.ts';
import { searchObjects } from '../search/search-objects.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import type { QueueOperations } from './queue-operations.ts';

/** The effect of an operation on the queue. A drain consists of one step for each element that it returned. */
type Step =
  | { readonly kind: 'enqueue'; readonly value: string }
  | {
      readonly kind: 'dequeue';
      readonly value: string;
      readonly drain: number;
      readonly positionInDrain: number;
    }
  | { readonly kind: 'find empty' }
  | { readonly kind: 'dequeue something' };

/** State of the queue in the search. */
interface QueueState {
  /** The elements in the queue, oldest first. Each is followed by a line feed, which no JSON text contains. */
  readonly elements: string;
  /** For each drain, the position of the element that it takes next. */
  readonly drained: readonly number[];
}

/** A step with the operation that it belongs to. */
interface SingleStep {
  readonly step: Step;
  readonly origin: ClientOperation;
}

/**
 * Checks any history of a FIFO queue by search. This is needed if a value is enqueued more than once, or if dequeues have
 * unknown results.
 */
export function searchQueue(
  operations: ObjectHistory,
  queue: QueueOperations,
  budget: Budget | undefined,
): ModelVerdict {
  const steps = new Map<ClientOperation, SingleStep>();
  // Several steps may have the same operation, so each gets a copy of it as its key.
  const add = (origin: ClientOperation, step: Step): void => {
    steps.set({ ...origin }, { origin, step });
  };
  for (const operation of operations) {
    if (operation.f !== 'enqueue' || operation.outcome === 'failed') continue;
    add(operation, { kind: 'enqueue', value: canonicalText(operation.input ?? null) });
  }
  const drains = [...new Set(queue.dequeued.map(({ operation }) => operation))].filter(
    ({ f }) => f === 'drain',
  );
  for (const { operation, value, positionInDrain } of queue.dequeued)
    add(operation, { kind: 'dequeue', value, drain: drains.indexOf(operation), positionInDrain });
  for (const operation of queue.emptyDequeues) add(operation, { kind: 'find empty' });
  const enqueueCount = steps.size - queue.dequeued.length - queue.emptyDequeues.length;
  for (const operation of queue.indeterminateDequeues) {
    const max = operation.f === 'drain' ? enqueueCount - queue.dequeued.length : 1;
    for (let count = 0; count < max; count++) add(operation, { kind: 'dequeue something' });
  }
  const stepOperations = [...steps.keys()].sort((a, b) => a.call - b.call);
  const verdict = searchObjects([stepOperations], createQueue(steps, drains.length), budget);
  if (verdict.kind !== 'broken') return verdict;
  const origins = verdict.operations.map((operation) => steps.get(operation)?.origin);
  return createBrokenVerdict(verdict.anomaly, verdict.why, origins);
}

function createQueue(
  steps: ReadonlyMap<ClientOperation, SingleStep>,
  drains: number,
): SearchedObject<QueueState> {
  const findStep = (operation: ClientOperation): Step => must(steps.get(operation), 'step of a queue').step;
  /**
   * When the witness is reduced, all operations on a value are kept or removed together, since otherwise
   * another element would be dequeued in its place. Dequeues with an unknown result belong to every value.
   */
  const listConditions = (operation: ClientOperation): readonly string[] => {
    const step = findStep(operation);
    if (step.kind === 'find empty') return [];
    return step.kind === 'dequeue something' ? ['any'] : [step.value];
  };
  return {
    initial: { elements: '', drained: Array.from({ length: drains }, () => 0) },
    step: (state, operation) => applyStep(state, findStep(operation)),
    formatState: ({ elements, drained }) => `${drained.join()}\n${elements}`,
    isRead: (operation) => findStep(operation).kind === 'find empty',
    describeEffect: (operation) => {
      const step = findStep(operation);
      return step.kind === 'enqueue' ? ['enqueue', step.value] : [step.kind];
    },
    listRequired: (operation) => ['any', ...listConditions(operation)],
    listProvided: listConditions,
  };
}

function applyStep({ elements, drained }: QueueState, step: Step): QueueState | undefined {
  if (step.kind === 'enqueue') return { elements: `${elements}${step.value}\n`, drained };
  if (step.kind === 'find empty') return elements === '' ? { elements, drained } : undefined;
  if (step.kind === 'dequeue something')
    return elements === '' ? undefined : { elements: elements.slice(elements.indexOf('\n') + 1), drained };
  const { value, drain, positionInDrain } = step;
  if (!elements.startsWith(`${value}\n`) || (drained[drain] ?? 0) > positionInDrain) return undefined;
  return {
    elements: elements.slice(value.length + 1),
    drained: drain < 0 ? drained : drained.with(drain, positionInDrain + 1),
  };
}
