import { must } from '../../../../base/lib/assert.ts';

/** Returns a random one of the `size` items, or undefined if there are none. */
export function pickOne<T>(items: Iterable<T>, size: number): T | undefined {
  let remaining = Math.floor(Math.random() * size);
  for (const item of items) {
    if (remaining === 0) return item;
    remaining -= 1;
  }
  return undefined;
}

/**
 * Returns up to `count` distinct random items. As in SRANDMEMBER, a negative count instead returns exactly
 * `-count` items, which may repeat.
 */
export function pickSeveral<T>(items: Iterable<T>, count: number): T[] {
  const pool = [...items];
  if (pool.length === 0) return [];
  const randomIndexFrom = (from: number): number => from + Math.floor(Math.random() * (pool.length - from));
  if (count < 0) return Array.from({ length: -count }, () => must(pool[randomIndexFrom(0)], 'item'));
  if (count >= pool.length) return pool;
  // A partial Fisher-Yates shuffle.
  for (let index = 0; index < count; index += 1) {
    const swapIndex = randomIndexFrom(index);
    [pool[index], pool[swapIndex]] = [must(pool[swapIndex], 'item'), must(pool[index], 'item')];
  }
  return pool.slice(0, count);
}
