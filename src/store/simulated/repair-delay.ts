import { majorityOf } from '../../base/lib/numbers.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { resolveSettings } from '../node/profiles.ts';
import { formatRepairWait, resolveDesign } from './design.ts';
import { getRemovalDeadlineTicks } from './detector-limits.ts';

/**
 * Says why a correct store may still have its crashed nodes in the ring, or returns undefined if it may not.
 * @param downTicks for each crashed node in the ring, how long it has been down
 * @param calmTicks the time since any fault began or ended, after which a new ring leader may have started its own wait
 */
export function explainRepairDelay(
  scenario: Scenario,
  ringSize: number,
  downTicks: readonly number[],
  calmTicks: number,
): string | undefined {
  if (downTicks.length === 0) return undefined;
  const design = resolveDesign(scenario);
  const { ring, replicas, repairAfterTicks } = design;
  const liveCount = ringSize - downTicks.length;
  if (ring === 'agreed' && liveCount < majorityOf(ringSize))
    return 'the ring changes only while a majority of its owners is up (agreedRing)';
  if (ring === 'agreed' && ringSize <= replicas)
    return `the ring keeps at least ${replicas} owners (replicas)`;
  if (repairAfterTicks === 'never') return formatRepairWait(design);
  // An agreed ring drops an owner once the remaining replicas have handed its records over, one after the other.
  const handoverTicks = (replicas + 1) * resolveSettings(scenario).stabilizeStaggerTicks;
  const deadlineTicks =
    getRemovalDeadlineTicks(scenario) + (ring === 'agreed' ? repairAfterTicks + handoverTicks : 0);
  const waitedTicks = ring === 'agreed' ? calmTicks : Math.max(...downTicks);
  return waitedTicks < deadlineTicks ? formatRepairWait(design) : undefined;
}
