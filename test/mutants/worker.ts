import { must } from '../../src/base/lib/assert.ts';
import type { Failure } from '../../src/runner/explain/identity/failures.ts';
import { formatScenario } from '../../src/runner/open/parse/format-scenario.ts';
import { shrink } from '../../src/runner/shrink/shrink.ts';
import type { Size } from '../../src/runner/shrink/size.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { type Catch, runHunt } from './hunt.ts';
import type { Hunt } from './hunts/hunt-plan.ts';
import { HUNTS } from './subjects.ts';

/** What a worker does with its core. */
export type Job =
  /** Runs the hunts of these names under the seeds from 1 on. */
  | { readonly kind: 'hunt'; readonly hunts: readonly string[]; readonly seeds: number }
  /** Shrinks the scenario of a failure. */
  | { readonly kind: 'shrink'; readonly caught: Catch; readonly runs: number };

export type Finding =
  | { readonly kind: 'hunted'; readonly seed: number; readonly catches: readonly Catch[] }
  | {
      readonly kind: 'shrunk';
      readonly runs: number;
      readonly before: Size;
      readonly after: Size;
      readonly isMinimal: boolean;
      readonly text: string;
    }
  | { readonly kind: 'lost'; readonly reason: string };

/**
 * Runs a job with the core that this module was bundled with, and reports each finding.
 * @param soundFailures the failures of a scenario on the unchanged core, which say nothing about the mutant
 */
export function runJob(
  job: Job,
  report: (finding: Finding) => void,
  soundFailures: (scenario: Scenario) => readonly Failure[],
): void {
  if (job.kind === 'hunt') {
    const hunts = job.hunts.map(findHunt);
    for (let seed = 1; seed <= job.seeds; seed += 1)
      for (const hunt of hunts) report({ kind: 'hunted', seed, catches: runHunt(hunt, seed) });
    return;
  }
  const { hunt, seed, fingerprint } = job.caught;
  const { build } = findHunt(hunt);
  const admits = (candidate: Scenario) =>
    !soundFailures(candidate).some((failure) => failure.fingerprint === fingerprint);
  const found = shrink(build(seed), fingerprint, { runs: job.runs, admits });
  if (found === undefined) return report({ kind: 'lost', reason: 'the failure did not come back' });
  const { runs, before, after, isMinimal, scenario } = found;
  report({ kind: 'shrunk', runs, before, after, isMinimal, text: formatScenario(scenario) });
}

function findHunt(name: string): Hunt {
  return must(
    HUNTS.find((hunt) => hunt.name === name),
    `hunt ${name}`,
  );
}
