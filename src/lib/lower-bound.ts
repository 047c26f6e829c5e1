/**
 * Binary search: returns the index of the first element that is at least `value`, or the length if there is
 * none.
 */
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
