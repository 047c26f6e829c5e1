import type { Json } from '../../../src/base/lib/json.ts';
import type { SmallObject } from '../models/small-operations.ts';
import type { RandomBelow } from '../small-history.ts';
import type { Steps } from './small-transactions.ts';

/**
 * Transactions whose reads return anything that any transaction writes to the key, their own later writes
 * included. A list is any selection of these in any order, most often the first few.
 */
export function arbitraryTransactions(
  verb: 'append' | 'w',
): Pick<SmallObject, 'chooseRequest' | 'chooseWrongResult'> {
  const written: Record<string, number[]> = { x: [], y: [] };
  let serial = 0;
  const drawRead = (draw: RandomBelow, values: readonly number[]): Json => {
    if (verb === 'w') return draw(64) === 0 ? 99 : (values[draw(values.length + 1)] ?? null);
    if (draw(8) > 0) return values.slice(0, draw(values.length + 1));
    return Array.from({ length: draw(4) }, () => values[draw(values.length)] ?? 99);
  };
  return {
    chooseRequest: (draw) => ({
      f: 'txn',
      input: Array.from({ length: 1 + draw(3) }, () => {
        const key = draw(2) === 0 ? 'x' : 'y';
        if (draw(2) === 0) return ['r', key, null];
        const values = written[key] ?? [];
        values.splice(draw(4) === 0 ? draw(values.length + 1) : values.length, 0, ++serial);
        return [verb, key, serial];
      }),
    }),
    chooseWrongResult: (draw, { input }) =>
      (input as Steps).map(([name, key, value]) => [
        name,
        key,
        name === 'r' ? drawRead(draw, written[key] ?? []) : value,
      ]),
  };
}
