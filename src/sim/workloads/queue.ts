import type { Script } from '../../base/lib/script.ts';
import { readElements } from '../../base/model/key-effect.ts';
import { type Reject, toNumber } from './adapter-function.ts';
import { isOnceTurn, isReadTurn } from './draws.ts';
import type { AtomicWorkload, CallOutcome, Turn } from './workload.ts';

export const queue: AtomicWorkload = {
  summary: 'elements are enqueued and dequeued',
  checker: 'queue',
  findsLosses: true,
  play: (turn) => {
    const key = `k${turn.dice.below(turn.plan.keys)}`;
    if (isReadTurn(turn)) return dequeue(turn, key);
    return enqueue(turn, isOnceTurn(turn) ? nameUnreadQueue(turn) : key);
  },
  read: drain,
  write: (turn) => enqueue(turn, nameUnreadQueue(turn)),
  listEffects: (request, reply) => {
    const key = `${request['key']}`;
    if (request['type'] === 'enqueue') return [{ kind: 'add', key, value: `${request['value']}` }];
    const found = reply?.['value'] ?? null;
    // Only a queue that is empty has shown all that it had.
    return [reply && found === null ? readElements(key, []) : { kind: 'take', key, value: `${found}` }];
  },
};

/** A dequeue of unknown fate may have taken any element, so one queue is not read before the end. */
function nameUnreadQueue({ plan }: Turn): string {
  return `k${plan.keys}`;
}

function enqueue(turn: Turn, key: string): Script<CallOutcome> {
  const fields = { key, value: turn.number };
  return turn.call({ type: 'enqueue', ...fields }, { name: 'enqueue', fields, toOutcome: () => ({}) });
}

function dequeue(turn: Turn, key: string): Script<CallOutcome> {
  const toOutcome = (result: unknown, reject: Reject): CallOutcome => {
    if (result === null || result === undefined) return { value: null };
    return { value: toNumber(result) ?? reject('the element, or null if the queue is empty') };
  };
  return turn.call({ type: 'dequeue', key }, { name: 'dequeue', fields: { key }, toOutcome });
}

/** Dequeues until the queue is empty. It cannot have more elements than there were turns. */
function* drain(turn: Turn, key: string): Script<CallOutcome> {
  for (let count = 0; count < turn.number; count += 1) {
    const outcome = yield* dequeue(turn, key);
    if (typeof outcome !== 'object' || outcome['value'] === null) return outcome;
  }
  return 'failed';
}
