/**
 * Finds a "did you mean" suggestion: returns the name in `allowed` that is closest to `name`, or undefined if
 * none is close enough. Ignores case, hyphens, underscores and whitespace.
 * @param maxDistance the maximum edit distance. Defaults to a third of the name's length, and at least 1.
 */
export function findSimilarName(
  name: string,
  allowed: readonly string[],
  maxDistance = Math.max(1, Math.floor(name.length / 3)),
): string | undefined {
  let bestName: string | undefined;
  let bestDistance = maxDistance + 1;
  for (const candidate of allowed) {
    const candidateDistance = editDistance(normalize(name), normalize(candidate));
    if (candidateDistance < bestDistance) {
      bestName = candidate;
      bestDistance = candidateDistance;
    }
  }
  return bestName;
}

/** Returns ` (did you mean …?)` if one of `allowed` is similar to `name`, and '' otherwise. */
export function suggestName(name: string, allowed: readonly string[]): string {
  const similarName = findSimilarName(name, allowed);
  return similarName === undefined ? '' : ` (did you mean ${similarName}?)`;
}

function normalize(name: string): string {
  return name.toLowerCase().replace(/[-_\s]/g, '');
}

/**
 * Returns the optimal string alignment distance: the number of insertions, deletions, substitutions and
 * adjacent transpositions needed to turn `a` into `b`.
 */
function editDistance(a: string, b: string): number {
  // rows[i][j] is the distance between the first i characters of `a` and the first j characters of `b`.
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const previousRow = rows[i - 1] ?? [];
      const deletion = (previousRow[j] ?? 0) + 1;
      const insertion = (row[j - 1] ?? 0) + 1;
      const substitution = (previousRow[j - 1] ?? 0) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isTransposed = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const transposition = isTransposed ? (rows[i - 2]?.[j - 2] ?? 0) + 1 : Number.MAX_SAFE_INTEGER;
      row.push(Math.min(deletion, insertion, substitution, transposition));
    }
    rows.push(row);
  }
  return rows[a.length]?.[b.length] ?? 0;
}
