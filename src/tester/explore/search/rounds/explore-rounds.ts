/** The search of `orrery explore` for a cluster: it aims each run at the rare moments that have had the fewest faults. */

import { Dice, MAX_SEED, openStream } from '../../../../base/lib/random.ts';
import { addCoverage, listIdleActions } from '../../../../runner/run/recovery/coverage.ts';
import { EFFECTS } from '../../../nemesis/generators/rare-moments.ts';
import type { Moment } from '../../../nemesis/moments.ts';
import type { RoundLimits } from '../../../plan/rounds/limits.ts';
import type { FaultEffect, Tactics } from '../../../plan/rounds/scripts.ts';
import { type NearFinding, planNearTrial } from '../near.ts';
import { type ExploreOptions, type FaultExploration, Search } from '../search.ts';
import type { Trial } from '../trial.ts';
import type { RoundsPlan } from './plan.ts';

/** Runs are drawn in batches that do not depend on the number of workers. The first are small, to learn moments early. */
const FIRST_BATCH_SIZE = 2;
const MAX_BATCH_SIZE = 32;
/** One run in so many has plain rounds, with all generators that the scenario allows. */
const RUNS_PER_PLAIN_RUN = 8;
const RUNS_PER_BUSY_RUN = 3;
/** Of so many first runs, three in four are near an earlier finding. Of the later ones, one in four is. */
const NEAR_FIRST_RUNS = 100;
const AIM_COUNTS = [1, 2, 4, 8];
/** A situation is two labels in a row at one host. It occurs less often than a single label, so a run aims at more situations. */
const SITUATION_COUNTS = [0, 8, 24];
const EFFECT_COUNTS = [1, 2, 3, 6];

export const NO_MOMENT =
  'no rare moment was seen, so no fault could be aimed; let the system log to its standard output';

/** For each kind of moment, how many faults have answered it. */
type FaultCounts = Map<string, number>;

export async function exploreRounds(
  options: ExploreOptions,
  { kinds }: RoundLimits,
  near?: NearFinding,
): Promise<FaultExploration> {
  const dice = new Dice(openStream(options.seed, 'explore'));
  const effects = (Object.keys(EFFECTS) as FaultEffect[]).filter((effect) =>
    kinds.includes(EFFECTS[effect].kind),
  );
  const [labels, situations]: readonly [FaultCounts, FaultCounts] = [new Map(), new Map()];
  const count = ({ label, situation }: Moment, faultCount: number): void => {
    labels.set(label, (labels.get(label) ?? 0) + faultCount);
    situations.set(situation, (situations.get(situation) ?? 0) + faultCount);
  };
  const search = new Search(options, ({ trial: { rounds: plan }, result }) => {
    for (const moment of result.moments ?? []) count(moment, 0);
    for (const cause of plan?.causes ?? []) if (cause) count(cause, 1);
    const { aimedRuns = 0, plainRuns = 0, repeatedRuns = 0, tested } = search.coverage.rounds ?? {};
    search.coverage = {
      ...search.coverage,
      points: { done: [...labels.values()].filter(Boolean).length, planned: labels.size },
      rounds: {
        aimedRuns: aimedRuns + Number(plan?.kind === 'aimed'),
        plainRuns: plainRuns + Number(plan?.kind === 'plain'),
        ...(near && { repeatedRuns: repeatedRuns + Number(plan?.kind === 'repeated') }),
        tested: addCoverage(tested, result.tally?.tested),
      },
    };
  });
  const toTrial = (offset: number, rounds: RoundsPlan): Trial => ({
    seed: (options.seed + offset) % (MAX_SEED + 1),
    faults: [],
    rounds,
  });
  let [runCount, plainCount, nearCount] = [0, 0, 0];
  const drawTrial = (): Trial => {
    const index = runCount + nearCount;
    if (near?.scenario && index % 4 < (index < NEAR_FIRST_RUNS ? 3 : 1))
      return planNearTrial(near, options.seed, nearCount++);
    runCount += 1;
    if (effects.length === 0 || runCount % RUNS_PER_PLAIN_RUN === FIRST_BATCH_SIZE)
      return toTrial(plainCount++, { kind: 'plain' });
    const aims = [...drawAims(dice, labels, AIM_COUNTS), ...drawAims(dice, situations, SITUATION_COUNTS)];
    const isBusy = runCount % RUNS_PER_BUSY_RUN === 0;
    return toTrial(runCount, {
      kind: 'aimed',
      tactics: { ...drawTactics(dice, aims, effects), ...(isBusy && { isBusy }) },
    });
  };

  const baseline = await search.runBaseline(toTrial(0, { kind: 'calm' }));
  // Faults would not help a scenario that tests nothing even without them.
  if (baseline === undefined || baseline.doubts.length > 0) return search.conclude();
  for (let size = FIRST_BATCH_SIZE; ; size = Math.min(MAX_BATCH_SIZE, 2 * size)) {
    const { done } = await search.runTrials(Array.from({ length: size }, drawTrial));
    if (done < size) break;
  }
  if (near && search.conclude().verdict === 'failed') return search.conclude();
  const { rounds, points } = search.coverage;
  if (rounds?.aimedRuns && points.planned === 0) search.doubts.add(NO_MOMENT);
  else if (!rounds?.plainRuns || (effects.length > 0 && points.done === 0))
    search.doubts.add(
      'the search ended before it had tried both a fault at a rare moment and plain rounds; let it run longer',
    );
  // Runs with accepted failures count too, since a search may have no others.
  search.doubtUnreached(listIdleActions(rounds?.tested));
  return search.conclude();
}

/** Of two random kinds, each aim is the one that has had fewer faults. */
function drawAims(dice: Dice, faultCounts: FaultCounts, aimCounts: readonly number[]): readonly string[] {
  const entries = [...faultCounts];
  return Array.from({ length: Math.min(entries.length, dice.pick(aimCounts)) }, () => {
    const [[one, oneCount], [other, otherCount]] = [dice.pick(entries), dice.pick(entries)];
    return oneCount <= otherCount ? one : other;
  });
}

function drawTactics(dice: Dice, aims: readonly string[], effects: readonly FaultEffect[]): Tactics {
  // A quick restart makes a host forget what it has not saved.
  const restarts = effects.filter((effect) => effect === 'crash' || effect === 'kill');
  return {
    aims,
    effects: Array.from({ length: dice.pick(EFFECT_COUNTS) }, () => dice.pick(effects)),
    sideEffect: dice.pick([...effects, ...restarts, ...restarts, ...restarts]),
    answerPercent: aims.length === 0 ? 10 : dice.pick([50, 90]),
    endPercent: dice.pick([50, 90]),
    sidePercent: dice.pick([0, 20, 60]),
    waitPercent: dice.pick([30, 30, 70, 150]),
    reads: dice.pick([15, 50]),
    writes: dice.pick([10, 40]),
  };
}
