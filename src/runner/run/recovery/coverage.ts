/** What one run of a cluster has tested, or many together. The names are those of `summary.json`. */
export interface Coverage {
  /** How often each kind of fault took effect, by a name such as `power failure of all hosts`. Sorted by name. */
  readonly faults: Readonly<Record<string, number>>;
  /** Null if no host was ever known to lead. */
  readonly leaderChanges: number | null;
  /** How often a process has ended by itself. */
  readonly restarts: number;
  readonly writesReadBack: number;
  /** How many keys the final reads have fetched at only a few hosts. Absent if none. */
  readonly sampledKeys?: number;
  /** What a busy machine has done. Absent if nothing. */
  readonly busy?: BusyCoverage;
  /** By name, for a scenario that has actions. */
  readonly actions?: Readonly<Record<string, ActionCoverage>>;
}

export type BusyCoverage = Record<'burstOperations' | 'stalledThreads' | 'withheldValues', number>;

export interface ActionCoverage {
  readonly begun: number;
  readonly succeeded: number;
  /** How often its `stopped` command has changed no file, if ever. */
  readonly unchanged?: number;
  /** Why it has once failed, or else why it was skipped. */
  readonly reason?: string | undefined;
}

/** Begins the claim of a search that an action has succeeded. */
export const ACTION_CLAIM = 'a success of the action ';

export function listIdleActions(tested: Coverage | undefined): readonly string[] {
  return Object.entries(tested?.actions ?? {}).flatMap(([name, { succeeded }]) =>
    succeeded === 0 ? [ACTION_CLAIM + name] : [],
  );
}

function addActions(
  { actions: sum = {} }: Coverage,
  { actions: next = {} }: Coverage,
): Record<string, ActionCoverage> {
  const add = (name: string): ActionCoverage => {
    const both = [sum[name] ?? [], next[name] ?? []].flat();
    const count = (field: 'begun' | 'succeeded' | 'unchanged'): number =>
      both.reduce((total, one) => total + (one[field] ?? 0), 0);
    const failed = both.filter(({ begun, succeeded }) => begun > succeeded);
    // The order in which workers report must not matter.
    const [reason] = (failed.length > 0 ? failed : both).flatMap((one) => one.reason ?? []).sort();
    const unchanged = count('unchanged');
    return {
      begun: count('begun'),
      succeeded: count('succeeded'),
      ...(unchanged > 0 && { unchanged }),
      reason,
    };
  };
  return Object.fromEntries(Object.keys({ ...sum, ...next }).map((name) => [name, add(name)]));
}

export function addCoverage(sum: Coverage | undefined, next: Coverage | undefined): Coverage | undefined {
  if (sum === undefined || next === undefined) return sum ?? next;
  const names = Object.keys({ ...sum.faults, ...next.faults }).sort();
  const addBusy = (name: keyof BusyCoverage): number => (sum.busy?.[name] ?? 0) + (next.busy?.[name] ?? 0);
  return {
    faults: Object.fromEntries(
      names.map((name) => [name, (sum.faults[name] ?? 0) + (next.faults[name] ?? 0)]),
    ),
    leaderChanges:
      sum.leaderChanges === null ? next.leaderChanges : sum.leaderChanges + (next.leaderChanges ?? 0),
    restarts: sum.restarts + next.restarts,
    writesReadBack: sum.writesReadBack + next.writesReadBack,
    ...((sum.sampledKeys ?? next.sampledKeys) && {
      sampledKeys: (sum.sampledKeys ?? 0) + (next.sampledKeys ?? 0),
    }),
    ...((sum.busy ?? next.busy) && {
      busy: {
        burstOperations: addBusy('burstOperations'),
        stalledThreads: addBusy('stalledThreads'),
        withheldValues: addBusy('withheldValues'),
      },
    }),
    ...((sum.actions ?? next.actions) && { actions: addActions(sum, next) }),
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
