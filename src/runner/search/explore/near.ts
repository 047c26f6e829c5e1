/**
 * The runs that look for an earlier finding. Any edit of a program shifts its timing, so the few faults of a shrunk
 * finding seldom meet the bug again. The many faults before shrinking often do, and so do faults at the same moments.
 */

import { MAX_SEED } from '../../../../base/lib/random.ts';
import type { FindingRecord } from '../../../../sim/scenario/finding.ts';
import type { Scenario } from '../../../../sim/scenario/scenario.ts';
import type { Trial } from '../trial.ts';
import type { Tactics } from './plan.ts';

export interface NearFinding {
  readonly record: FindingRecord;
  /** The finding before shrinking. */
  readonly scenario: Scenario;
  /** Set if its faults were aimed. */
  readonly tactics: Tactics | undefined;
}

/** Returns the run with this index. The first has the seed of the finding, and each other a seed after `firstSeed`. */
export function planNearTrial({ scenario, tactics }: NearFinding, firstSeed: number, index: number): Trial {
  const { acts, workload, network, heal, endTick } = scenario;
  return {
    seed: index === 0 ? scenario.seed : (scenario.seed + firstSeed + index) % (MAX_SEED + 1),
    faults: [],
    rounds:
      tactics && index % 2 === 1
        ? { kind: 'aimed', tactics }
        : { kind: 'repeated', schedule: { acts, workload, network, heal, endTick }, tactics },
  };
}
