/**
 * Pearson's chi-square statistic of hits in bins, against a uniform distribution. For b bins and uniform hits
 * it is about b − 1, with a standard deviation of √(2(b − 1)).
 */
export function chiSquare(hits: readonly number[]): number {
  const expected = hits.reduce((sum, count) => sum + count, 0) / hits.length;
  return hits.reduce((sum, count) => sum + (count - expected) ** 2 / expected, 0);
}

/** Counts how often each integer from 0 to `bins` − 1 is the result of `tries` calls. */
export function tally(bins: number, tries: number, draw: (nth: number) => number): readonly number[] {
  const hits = new Array<number>(bins).fill(0);
  for (let nth = 0; nth < tries; nth += 1) {
    const bin = draw(nth);
    hits[bin] = (hits[bin] ?? Number.NaN) + 1;
  }
  return hits;
}
