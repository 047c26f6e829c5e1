/** Formats a number with its noun: `1 key`, `2 keys`. Pass `plural` if it is irregular. */
export function formatCount(amount: number, singular: string, plural = `${singular}s`): string {
  return `${amount} ${amount === 1 ? singular : plural}`;
}

/** Joins words with commas and `and`: `a`, `a and b`, `a, b and c`. */
export function joinWithAnd(words: readonly string[]): string {
  return listWith('and', words);
}

/** Joins words with commas and `or`: `a`, `a or b`, `a, b or c`. */
export function joinWithOr(words: readonly string[]): string {
  return listWith('or', words);
}

function listWith(conjunction: string, words: readonly string[]): string {
  return words.length <= 1
    ? (words[0] ?? '')
    : `${words.slice(0, -1).join(', ')} ${conjunction} ${words.at(-1)}`;
}

/**
 * Formats numbers in ascending order, collapsing runs of three or more into ranges.
 * For example, `[9, 1, 4, 7, 8]` becomes `1, 4 and 7–9`.
 */
export function formatRanges(numbers: readonly number[]): string {
  const runs: { first: number; last: number }[] = [];
  for (const number of [...numbers].sort((a, b) => a - b)) {
    const run = runs.at(-1);
    if (run !== undefined && number === run.last + 1) run.last = number;
    else runs.push({ first: number, last: number });
  }
  return joinWithAnd(
    runs.flatMap(({ first, last }) => {
      if (first === last) return [`${first}`];
      return last === first + 1 ? [`${first}`, `${last}`] : [`${first}–${last}`];
    }),
  );
}
