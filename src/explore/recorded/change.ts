/** A user's edit of a scenario, as JSON in a link: a new entry for `faults` at tick `at`, or a `Removal`. */
export type Change = { readonly at: number } & Readonly<Record<string, unknown>>;

/** Validates untrusted JSON. It may not have a field named `number`, which `changeScenario` assigns. */
export function isChange(value: unknown): value is Change {
  if (typeof value !== 'object' || value === null || !('at' in value)) return false;
  return Number.isSafeInteger(value.at) && !('number' in value);
}

/** A change that removes acts (scheduled faults or requests). `at` is the tick of the earliest one. */
export interface Removal extends Change {
  /** The numbers of the acts to remove. */
  readonly without: readonly number[];
}

export function isRemoval(change: Change): change is Removal {
  return Array.isArray(change['without']) && change['without'].every(Number.isSafeInteger);
}
