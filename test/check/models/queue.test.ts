import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { judgeText } from '../formats/judge-text.ts';
import { compareVerdicts } from './compare-verdicts.ts';
import { hasOrder } from './every-order.ts';
import { smallQueue } from './small-objects.ts';

/** Replaces each drain by single dequeues. One with an unknown result may have removed all elements. */
function withSingleDequeues(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  return operations.flatMap((operation): readonly ClientOperation[] => {
    if (operation.f !== 'drain') return [operation];
    const { output, outcome } = operation;
    if (outcome !== 'ok') return operations.filter(({ f }) => f === 'enqueue').map(() => operation);
    return (Array.isArray(output) ? output : []).map((element: Json) => ({ ...operation, output: element }));
  });
}

function inOrder(elements: readonly Json[], operation: ClientOperation): readonly (readonly Json[])[] {
  const { f, input = null, outcome, output = null } = operation;
  if (f === 'enqueue') return [[...elements, input]];
  if (outcome === 'unknown') return [elements.slice(1)];
  if (output === null) return elements.length === 0 ? [elements] : [];
  return elements[0] === output ? [elements.slice(1)] : [];
}

const WITHOUT_REPETITION = Number.POSITIVE_INFINITY;
const queues = [
  () => smallQueue(WITHOUT_REPETITION, ['enqueue', 'dequeue']),
  () => smallQueue(3, ['enqueue', 'dequeue']),
  () => smallQueue(WITHOUT_REPETITION, ['enqueue', 'enqueue', 'enqueue', 'dequeue', 'drain']),
  () => smallQueue(3, ['enqueue', 'enqueue', 'drain']),
] as const;

test('the verdict on a FIFO queue agrees with trying every order', (t) => {
  compareVerdicts(
    t,
    'fifo-queue',
    (seed) => (queues[seed % queues.length] ?? queues[0])(),
    (operations) =>
      hasOrder<readonly Json[]>(withSingleDequeues(operations), { initial: [], after: inOrder }),
  );
});

test('the verdict on an unordered queue agrees with trying every order', (t) => {
  compareVerdicts(
    t,
    'unordered-queue',
    () => smallQueue(WITHOUT_REPETITION, ['enqueue', 'dequeue', 'drain']),
    (operations) =>
      hasOrder<readonly Json[]>(withSingleDequeues(operations), {
        initial: [],
        after(elements, { f, input = null, outcome, output = null }) {
          if (f === 'enqueue') return [[...elements, input]];
          if (outcome === 'unknown') return elements.map((_, place) => elements.toSpliced(place, 1));
          if (output === null) return elements.length === 0 ? [elements] : [];
          const place = elements.indexOf(output);
          return place < 0 ? [] : [elements.toSpliced(place, 1)];
        },
      }),
  );
});

test("a queue that is drained gets the verdict of Jepsen's rule", (t) => {
  compareVerdicts(
    t,
    'total-queue',
    () => smallQueue(5, ['enqueue', 'dequeue', 'drain', 'drain']),
    (operations) => {
      const dequeued = withSingleDequeues(operations).flatMap(({ f, outcome, output = null }) =>
        f === 'enqueue' || outcome !== 'ok' || output === null ? [] : [output],
      );
      const enqueues = operations.filter(({ f }) => f === 'enqueue');
      const times = (list: readonly unknown[], value: unknown): number =>
        list.filter((one) => one === value).length;
      const added = enqueues.filter(({ outcome }) => outcome === 'ok').map(({ input }) => input);
      return (
        dequeued.every((value) => enqueues.some(({ input }) => input === value)) &&
        added.every((value) => times(added, value) <= times(dequeued, value))
      );
    },
  );
});

test('a total-queue may deliver an element twice, with a note', (t) => {
  const history = (drained: string) =>
    `0 :invoke :enqueue 1\n0 :ok :enqueue 1\n0 :invoke :drain nil\n0 :ok :drain ${drained}\n`;
  const { model, verdict, notes } = judgeText(history('[1 1]'));
  t.deepEqual([model, verdict.kind], ['total-queue', 'holds']);
  t.regex(notes.join(), /^1 came out 2 times, more often than it went in \(--model unordered-queue/);
  t.deepEqual(judgeText(history('[1]')).notes, []);
});
