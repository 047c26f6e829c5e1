import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import type { RandomBelow } from '../small-history.ts';

const KEYS = 10;
const STEPS = 4;
/** Number of writes after which another key replaces a key. */
const MAX_WRITES = 100;

type Step = readonly [verb: 'r' | 'w', key: number, value: number | null];

interface OpenTransaction {
  readonly call: number;
  readonly asked: readonly Step[];
  done: readonly Step[] | undefined;
}

/** Creates a strict serializable history of concurrent clients. */
export function createRegisterHistory(
  transactions: number,
  clients: number,
  draw: RandomBelow,
): readonly ClientOperation[] {
  const keys = Array.from({ length: KEYS }, (_, key) => key);
  const values = new Map<number, number>();
  const writes = new Map<number, number>();
  const openTransactions = new Map<number, OpenTransaction>();
  const operations: ClientOperation[] = [];
  let [calls, nextKey] = [0, KEYS];
  const drawStep = (): Step => {
    const slot = draw(KEYS);
    const key = keys[slot] ?? 0;
    if (draw(2) === 0) return ['r', key, null];
    const value = (writes.get(key) ?? 0) + 1;
    writes.set(key, value);
    if (value === MAX_WRITES) keys[slot] = nextKey++;
    return ['w', key, value];
  };
  const take = ([verb, key, value]: Step): Step => {
    if (verb === 'r') return [verb, key, values.get(key) ?? null];
    values.set(key, value ?? 0);
    return [verb, key, value];
  };
  for (let event = 0; operations.length < transactions; event++) {
    const process = draw(clients);
    const transaction = openTransactions.get(process);
    if (transaction === undefined) {
      if (calls === transactions) continue;
      calls++;
      openTransactions.set(process, {
        call: event,
        asked: Array.from({ length: STEPS }, drawStep),
        done: undefined,
      });
    } else if (transaction.done === undefined) transaction.done = transaction.asked.map(take);
    else {
      openTransactions.delete(process);
      operations.push(operationOf(process, transaction, transaction.done, event));
    }
  }
  return operations.sort((a, b) => a.call - b.call);
}

function operationOf(
  process: number,
  { call, asked }: OpenTransaction,
  done: Json,
  end: number,
): ClientOperation {
  return { process, f: 'txn', input: asked, output: done, call, return: end, outcome: 'ok', line: call + 1 };
}
