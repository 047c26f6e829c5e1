import type { Coverage } from '../../runner/run/recovery/coverage.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/** What a product says of one of its scenarios in a sweep. */
export interface SweepAdvisor {
  /** Before the first run. */
  readonly listRemarks: (scenario: Scenario) => readonly string[];
  /** @param failed the checkers that have failed, or undefined if the sweep has passed */
  readonly advise: (
    file: string,
    scenario: Scenario,
    failed: readonly string[] | undefined,
    tested: Coverage | undefined,
  ) => readonly string[];
}
