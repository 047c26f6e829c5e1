/** An inclusive range of seeds. */
export interface SeedRange {
  readonly from: number;
  readonly to: number;
}

export function countSeeds({ from, to }: SeedRange): number {
  return to - from + 1;
}

/** Sorts ranges by their start, dropping any that overlaps one already kept. */
export function withoutOverlaps<Range extends SeedRange>(ranges: readonly Range[]): readonly Range[] {
  let previousEnd = -1;
  return [...ranges]
    .sort((a, b) => a.from - b.from)
    .filter(({ from, to }) => {
      if (from <= previousEnd) return false;
      previousEnd = to;
      return true;
    });
}

/**
 * Returns the parts of `whole` not covered by `covered`, in ascending order.
 * @param covered sorted and non-overlapping, as returned by `withoutOverlaps`
 */
export function findGaps(whole: SeedRange, covered: readonly SeedRange[]): readonly SeedRange[] {
  const gaps: SeedRange[] = [];
  let nextSeed = whole.from;
  for (const { from, to } of covered) {
    if (from > nextSeed) gaps.push({ from: nextSeed, to: Math.min(from - 1, whole.to) });
    nextSeed = Math.max(nextSeed, to + 1);
    if (nextSeed > whole.to) return gaps;
  }
  gaps.push({ from: nextSeed, to: whole.to });
  return gaps;
}
