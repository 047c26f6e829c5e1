/** What one run of a cluster has tested, or many together. The names are those of `summary.json`. */
export interface Coverage {
  /** How often each kind of fault took effect, by a name such as `power failure of all hosts`. Sorted by name. */
  readonly faults: Readonly<Record<string, number>>;
  /** Null if no host was ever known to lead. */
  readonly leaderChanges: number | null;
  /** How often a process has ended by itself. */
  readonly restarts: number;
  readonly writesReadBack: number;
}

export function addCoverage(sum: Coverage | undefined, next: Coverage | undefined): Coverage | undefined {
  if (sum === undefined || next === undefined) return sum ?? next;
  const names = Object.keys({ ...sum.faults, ...next.faults }).sort();
  return {
    faults: Object.fromEntries(
      names.map((name) => [name, (sum.faults[name] ?? 0) + (next.faults[name] ?? 0)]),
    ),
    leaderChanges:
      sum.leaderChanges === null ? next.leaderChanges : sum.leaderChanges + (next.leaderChanges ?? 0),
    restarts: sum.restarts + next.restarts,
    writesReadBack: sum.writesReadBack + next.writesReadBack,
  };
}

/** @param name without the hosts, such as `power failure` */
export function hadFault(tested: Coverage | undefined, name: string): boolean {
  return Object.keys(tested?.faults ?? {}).some((fault) => fault.startsWith(name));
}

/** Returns the faults that two sets of failing runs share. */
export function intersectFaults(
  some: readonly string[] | undefined,
  others: readonly string[],
): readonly string[] {
  return some?.filter((name) => others.includes(name)) ?? others;
}
