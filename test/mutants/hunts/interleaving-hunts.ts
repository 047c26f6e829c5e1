import { key } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { buildScenario, type Hunt, holds, huntDice, NO_REMOVALS } from './hunt-plan.ts';
import type { DrawInterleaving } from './interleavings.ts';
import { ballotBetweenRounds, proposalSurvives, voterForgets } from './interleavings.ts';
import { LinkFaults } from './link-faults.ts';
import { toActions } from './requests.ts';

const INTERLEAVINGS: readonly DrawInterleaving[] = [voterForgets, proposalSurvives, ballotBetweenRounds];

const ORDERS = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
] as const;

/** Other operations and faults come between the two rounds of an operation, in fixed orders of messages. */
export const INTERLEAVED_ROUNDS: Hunt = {
  name: 'between two rounds',
  build: (seed) => {
    const dice = huntDice(seed, 'plots');
    const links = new LinkFaults(10);
    const interleavings = Array.from({ length: 6 }, (_, nth) => {
      const hosts = dice.pick(ORDERS);
      return dice.pick(INTERLEAVINGS)({ dice, key: key(`m${nth}`), at: 200 + 200 * nth, hosts, links });
    });
    return buildScenario(seed, {
      title: 'what comes between the two rounds of an operation breaks no promise',
      hosts: 3,
      settings: {
        ...NO_REMOVALS,
        snapshotAfterEntries: 2,
        snapshotGrowth: 1,
        operationTimeoutTicks: ticks(190),
      },
      latency: { kind: 'uniform', min: 1, max: 2 },
      workload: undefined,
      actions: [
        ...interleavings.flatMap(({ actions }) => actions),
        ...toActions(interleavings.flatMap(({ requests }) => requests)),
      ],
      heal: 1500,
      convergeTicks: 900,
      claims: [
        { checker: 'register', wanted: 'linearizable' },
        ...holds('acknowledged-writes', 'convergence'),
      ],
    });
  },
};
