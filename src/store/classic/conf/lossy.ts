import { formatPercent, type Ratio } from '../../../base/lib/ratio.ts';
import { ticks } from '../../../base/model/time.ts';
import type { CheckerName } from '../../../scenario/expectation.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Act } from '../../../sim/acts/act.ts';
import type { Settings } from '../../node/settings.ts';
import { buildClassic, createLossActs } from './build.ts';
import { chooseDetectorSettings } from './settings.ts';
import type { ClassicTestcase } from './testcase.ts';
import { getStartDelay } from './timeline.ts';

const LOSSY_SETTINGS: Partial<Settings> = {
  // A round trip takes two ticks, so an operation has ten tries before its deadline.
  resendIntervalTicks: ticks(3),
  // Stabilization runs only when the members change, so it would never reach a replica that missed a write.
  antiEntropyIntervalTicks: ticks(10),
  // Under heavy loss live nodes remove each other, and must meet again afterwards.
  knockEveryRounds: 4,
};

/**
 * Builds a classic testcase for `--loss`. A membership test runs as with DROP_MSG. A key-value test earns no points,
 * since these count on every reply: checkers judge it by what a quorum promises.
 */
export function buildLossy(testcase: ClassicTestcase, loss: Ratio, seed: number): Scenario {
  const { crud, nodeCount } = testcase;
  if (crud === undefined)
    return buildClassic({ ...testcase, dropMessages: true, dropProbability: loss, warnings: [] }, seed);
  const scenario = buildClassic(testcase, seed);
  const lossActs = createLossActs(loss).map((act) => ({ ...act, at: act.at + getStartDelay(nodeCount) }));
  // The creation of a key may fail, so no read has a value that it must return.
  const script = scenario.acts.map((act) =>
    act.kind === 'request' && act.operation.kind === 'read' ? { ...act, expected: null } : act,
  );
  const checkers: readonly CheckerName[] = [
    'all-answered',
    'one-outcome',
    'quorum-arithmetic',
    ...(crud === 'read' ? (['quorum-reads'] as const) : []),
    'exact-replicas',
  ];
  return {
    ...scenario,
    title: `${scenario.title} that loses ${formatPercent(loss)} of its messages`,
    why: 'a classic testcase, with lost messages',
    grading: undefined,
    settings: {
      ...chooseDetectorSettings({ ...testcase, dropMessages: true }),
      ...LOSSY_SETTINGS,
    },
    acts: [...lossActs, ...script]
      .sort((a, b) => a.at - b.at)
      .map((act, number): Act => ({ ...act, number })),
    expectations: checkers.map((checker) => ({ checker, wanted: 'holds' })),
  };
}
