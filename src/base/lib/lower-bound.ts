/** Binary search: returns the index of the first element that is at least `value`, or else the length. */
export function lowerBound(sortedValues: ArrayLike<number>, value: number): number {
  let low = 0;
  let high = sortedValues.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sortedValues[middle] as number) < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Binary search: returns the first index below `count` for which `isBefore` is false, or else `count`. */
export function findPartitionPoint(count: number, isBefore: (index: number) => boolean): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
