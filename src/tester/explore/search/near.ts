/**
 * The runs that look for an earlier finding. Any edit of a program shifts its timing, so the few faults of a shrunk
 * finding seldom meet the bug again. The many faults before shrinking often do, and so do faults at the same moments.
 */

import { canonicalJson } from '../../../base/lib/json.ts';
import { MAX_SEED } from '../../../base/lib/random.ts';
import type { FindingRecord } from '../../../scenario/finding.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import type { Tactics } from '../../plan/rounds/scripts.ts';
import { toSchedule } from './rounds/plan.ts';
import type { Trial } from './trial.ts';

export interface NearFinding {
  readonly record: FindingRecord;
  /** The finding before shrinking. Undefined if the scenario no longer allows its faults. */
  readonly scenario: Scenario | undefined;
  /** Set if `grade` has cut it: the shorter run, and the file that has `scenario`. */
  readonly cut?: { readonly scenario: Scenario; readonly wholeFile: string } | undefined;
  /** Set if its faults were aimed. */
  readonly tactics: Tactics | undefined;
  /** Set if a row of `grade` has found it. Returns the rounds of a new run of that row. */
  readonly planRow?: ((attempt: number) => RoundChoice | undefined) | undefined;
}

/** Without rounds, a fault is aimed at a message, and so an edit seldom makes it miss. */
const SEEDS_WITHOUT_ROUNDS = 8;

/** Returns the run with this index, for a scenario with rounds. The saved faults and their generator take turns. */
export function planNearTrial(
  { scenario, tactics, planRow }: Partial<NearFinding>,
  firstSeed: number,
  index: number,
): Trial {
  const seed = scenario ? chooseSeed(scenario, firstSeed, index) : (firstSeed + index + 1) % (MAX_SEED + 1);
  // A finding of a sweep names only its seed, whose generators choose their acts anew.
  if (scenario?.roundLimits?.scripts)
    return { seed, faults: [], rounds: { kind: 'repeated', plannedBy: scenario.seed } };
  if (scenario && (index % 2 === 0 || !(tactics ?? planRow)))
    return { seed, faults: [], rounds: { kind: 'repeated', schedule: toSchedule(scenario), tactics } };
  return {
    seed,
    faults: [],
    rounds: planRow ? { kind: 'repeated', choice: planRow(index >> 1) } : { kind: 'aimed', tactics },
  };
}

/** Returns the runs for a scenario without rounds. The faults that it lists itself are in every run anyway. */
export function listNearTrials({ scenario }: NearFinding, current: Scenario): readonly Trial[] {
  if (scenario === undefined) return [];
  const listFaults = ({ acts }: Scenario): Trial['faults'] =>
    acts.flatMap((act) => (act.kind === 'aim' ? [act.aimed] : []));
  const faults = listFaults(scenario).filter(
    ({ aim, effect }) =>
      !listFaults(current).some(
        (own) => own.effect === effect && canonicalJson({ ...own.aim }) === canonicalJson({ ...aim }),
      ),
  );
  return Array.from({ length: SEEDS_WITHOUT_ROUNDS }, (_, index) => ({
    seed: chooseSeed(scenario, current.seed, index),
    faults,
  }));
}

/** The first run has the seed of the finding. */
function chooseSeed({ seed }: Scenario, firstSeed: number, index: number): number {
  return index === 0 ? seed : (seed + firstSeed + index) % (MAX_SEED + 1);
}
