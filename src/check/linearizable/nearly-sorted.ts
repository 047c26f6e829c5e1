import { NO_RETURN } from '../history/history.ts';

/** Insertion sort falls back to a full sort after this many moves per element. */
const MAX_MOVES_PER_ELEMENT = 16;

/**
 * Argsort for nearly sorted input, such as the return times of one key: fills `target` with the indexes of
 * the first `count` of `times` in ascending order, skipping `NO_RETURN` entries.
 * Takes O(n) if the input is nearly sorted, and O(n log n) otherwise.
 * @returns the number of indexes written
 */
export function sortPositions(times: Int32Array, count: number, target: Int32Array): number {
  const maxMoves = MAX_MOVES_PER_ELEMENT * count;
  let sortedCount = 0;
  let moveCount = 0;
  for (let i = 0; i < count; i++) {
    const time = times[i] ?? NO_RETURN;
    if (time === NO_RETURN) continue;
    // Shift the entries with later times to the right, to open a slot for this one.
    let slot = sortedCount++;
    while (slot > 0) {
      const previousIndex = target[slot - 1] ?? 0;
      if ((times[previousIndex] ?? 0) <= time) break;
      target[slot] = previousIndex;
      slot--;
      moveCount++;
    }
    target[slot] = i;
    if (moveCount > maxMoves) return sortAll(times, count, target);
  }
  return sortedCount;
}

/** The fallback. Packs each entry as `time * count + index`, so that the native sort needs no comparator. */
function sortAll(times: Int32Array, count: number, target: Int32Array): number {
  const packed = new Float64Array(count);
  let sortedCount = 0;
  for (let i = 0; i < count; i++) {
    const time = times[i] ?? NO_RETURN;
    if (time !== NO_RETURN) packed[sortedCount++] = time * count + i;
  }
  packed.subarray(0, sortedCount).sort();
  for (let i = 0; i < sortedCount; i++) {
    const packedNumber = packed[i] ?? 0;
    // The remainder of the division by `count`, which is the index.
    target[i] = packedNumber - Math.floor(packedNumber / count) * count;
  }
  return sortedCount;
}
