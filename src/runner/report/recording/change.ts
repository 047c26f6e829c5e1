/**
 * A user's edit of a scenario: a `Removal`, or a new entry for its `faults`, such as
 * `{ at: 120, crash: 'n2' }`. Links and `--change` carry it as JSON, so the names of its fields are fixed.
 */
export interface ScenarioChange {
  /** The tick from which the edited run differs from the original. */
  readonly at: number;
  /** The fields of the fault, which the scenario parser validates when `changeScenario` applies the edit. */
  readonly [field: string]: unknown;
}

/** Validates untrusted JSON. `number` is reserved for the ID that `changeScenario` gives to a new fault. */
export function isScenarioChange(value: unknown): value is ScenarioChange {
  if (typeof value !== 'object' || value === null || !('at' in value)) return false;
  return Number.isSafeInteger(value.at) && !('number' in value);
}

/** A change that removes acts (scheduled faults or requests). `at` is the tick of the earliest one. */
export interface Removal extends ScenarioChange {
  /** The IDs (`Act.number`) of the acts to remove. */
  readonly without: readonly number[];
}

export function isRemoval(change: ScenarioChange): change is Removal {
  return Array.isArray(change['without']) && change['without'].every(Number.isSafeInteger);
}
