import { must } from '../../../base/lib/assert.ts';
import { canonicalJson } from '../../../base/lib/json.ts';
import type { Budget } from '../../linearizable/round-robin.ts';
import type { ClientOperation } from '../../operation.ts';
import type { ModelVerdict, ObjectHistory } from '../object-model.ts';
import { type SearchModel, searchObjects } from '../search/search-objects.ts';
import { createBrokenVerdict } from '../verdicts.ts';
import type { QueueOperations } from './queue-operations.ts';

/**
 * One atomic effect on the queue. A drain, which dequeues all elements, is split into one step per element.
 * `dequeue something` is a dequeue with an unknown outcome, which removes whatever is at the head.
 */
type Step =
  | { readonly kind: 'enqueue'; readonly value: string }
  | {
      readonly kind: 'dequeue';
      readonly value: string;
      /** Index of the drain that this step belongs to, or -1 for a plain dequeue. */
      readonly drainIndex: number;
      readonly positionInDrain: number;
    }
  | { readonly kind: 'find empty' }
  | { readonly kind: 'dequeue something' };

/** The queue's state during the search. */
interface QueueState {
  /** The elements, oldest first, as newline-terminated JSON. A string is cheap to compare and cache. */
  readonly elements: string;
  /** For each drain, the index of the next element in its result. Keeps a drain's steps in order. */
  readonly nextDrainPositions: readonly number[];
}

/** A step and the operation it came from. */
interface StepWithOrigin {
  readonly step: Step;
  readonly origin: ClientOperation;
}

/**
 * Checks a FIFO queue history by exhaustive search. This is the fallback for histories that enqueue a value
 * more than once, where dequeues cannot be matched to enqueues directly.
 */
export function searchQueue(
  operations: ObjectHistory,
  queue: QueueOperations,
  budget: Budget | undefined,
): ModelVerdict {
  const steps = new Map<ClientOperation, StepWithOrigin>();
  // The search needs one distinct operation per step, so each step gets its own copy.
  const addStep = (origin: ClientOperation, step: Step): void => {
    steps.set({ ...origin }, { origin, step });
  };
  for (const operation of operations) {
    if (operation.f !== 'enqueue' || operation.outcome === 'failed') continue;
    addStep(operation, { kind: 'enqueue', value: canonicalJson(operation.input ?? null) });
  }
  const drains = [...new Set(queue.dequeued.map(({ operation }) => operation))].filter(
    ({ f }) => f === 'drain',
  );
  for (const { operation, value, positionInDrain } of queue.dequeued)
    addStep(operation, { kind: 'dequeue', value, drainIndex: drains.indexOf(operation), positionInDrain });
  for (const operation of queue.emptyDequeues) addStep(operation, { kind: 'find empty' });
  const enqueueCount = steps.size - queue.dequeued.length - queue.emptyDequeues.length;
  for (const operation of queue.indeterminateDequeues) {
    // A drain with an unknown outcome may have removed every element that no other dequeue returned.
    const maxRemoved = operation.f === 'drain' ? enqueueCount - queue.dequeued.length : 1;
    for (let count = 0; count < maxRemoved; count++) addStep(operation, { kind: 'dequeue something' });
  }
  const stepOperations = [...steps.keys()].sort((a, b) => a.call - b.call);
  const verdict = searchObjects([stepOperations], createSearchModel(steps, drains.length), budget);
  if (verdict.kind !== 'broken') return verdict;
  const origins = verdict.operations.map((operation) => steps.get(operation)?.origin);
  return createBrokenVerdict(verdict.anomaly, verdict.why, origins);
}

function createSearchModel(
  steps: ReadonlyMap<ClientOperation, StepWithOrigin>,
  drainCount: number,
): SearchModel<QueueState> {
  const findStep = (operation: ClientOperation): Step => must(steps.get(operation), 'step of a queue').step;
  // Shrinking a counterexample removes a step together with all steps that require what it provides. The
  // steps on one value must go together, or a different element would end up at the head. And every step
  // requires the dequeues with an unknown outcome.
  const listProvided = (operation: ClientOperation): readonly string[] => {
    const step = findStep(operation);
    if (step.kind === 'find empty') return [];
    return [step.kind === 'dequeue something' ? step.kind : step.value];
  };
  return {
    initial: { elements: '', nextDrainPositions: Array.from({ length: drainCount }, () => 0) },
    step: (state, operation) => applyStep(state, findStep(operation)),
    formatState: ({ elements, nextDrainPositions }) => `${nextDrainPositions.join()}\n${elements}`,
    isRead: (operation) => findStep(operation).kind === 'find empty',
    getEffectKey: (operation) => {
      const step = findStep(operation);
      return step.kind === 'enqueue' ? ['enqueue', step.value] : [step.kind];
    },
    listRequired: (operation) => ['dequeue something', ...listProvided(operation)],
    listProvided,
  };
}

/** Returns the next state, or undefined if the step is impossible in this state. */
function applyStep({ elements, nextDrainPositions }: QueueState, step: Step): QueueState | undefined {
  if (step.kind === 'enqueue') return { elements: `${elements}${step.value}\n`, nextDrainPositions };
  if (step.kind === 'find empty') return elements === '' ? { elements, nextDrainPositions } : undefined;
  if (step.kind === 'dequeue something')
    return elements === ''
      ? undefined
      : { elements: elements.slice(elements.indexOf('\n') + 1), nextDrainPositions };
  const { value, drainIndex, positionInDrain } = step;
  // The element must be at the head, and no later element of the same drain may have come out yet.
  if (!elements.startsWith(`${value}\n`) || (nextDrainPositions[drainIndex] ?? 0) > positionInDrain)
    return undefined;
  return {
    elements: elements.slice(value.length + 1),
    nextDrainPositions:
      drainIndex < 0 ? nextDrainPositions : nextDrainPositions.with(drainIndex, positionInDrain + 1),
  };
}
