import type { Dice } from '../../../src/base/lib/random.ts';
import { ticks } from '../../../src/base/model/time.ts';
import type { CheckerName } from '../../../src/scenario/expectation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { WorkloadPlan } from '../../../src/sim/workloads/workload-plan.ts';
import { only, outages } from './host-faults.ts';
import { buildScenario, type Hunt, holds, huntDice, NO_REMOVALS, share, WORKLOAD } from './hunt-plan.ts';
import { isolations, packetFaults } from './link-faults.ts';

const CONVERGENCE_CHECKERS: readonly CheckerName[] = [
  'acknowledged-writes',
  'convergence',
  'exact-replicas',
  'ring-agreement',
  'detector-completeness',
  'no-resurrection',
];

/** The ring follows the failure detector at once, so stabilization has to keep up. */
const WITHOUT_AGREED_RING: Scenario['settings'] = { agreedRing: false };

/** Detects failures twice as fast as the profile does. */
const QUICK: Scenario['settings'] = { suspectAfterTicks: ticks(75), removeAfterTicks: ticks(200) };

/**
 * Members crash for long, come back, and join late, over a lossy network: replicas and rings must converge afterwards.
 */
export const MEMBER_CHURN: Hunt = {
  name: 'moving group',
  build: (seed) => {
    const dice = huntDice(seed, 'moving');
    const hosts = 4 + dice.below(3);
    const kind = dice.pick(['crud', 'churn', 'registers'] as const);
    return buildScenario(seed, {
      title: 'a group whose members come and go comes together again',
      hosts,
      starts: { [hosts]: 100 + dice.below(400) },
      latency: { kind: 'uniform', min: 1, max: 12 },
      workload: { ...WORKLOAD, kind, keys: 6, operations: 100 },
      actions: [
        ...packetFaults(dice, [3, 10]),
        ...outages(dice, { hosts, count: 1, from: 300, within: 500, longest: 500 }),
        ...isolations(dice, { hosts, count: dice.below(2), from: 300, within: 400, longest: 400 }),
      ],
      settings: { ...QUICK, ...(dice.below(2) === 0 ? WITHOUT_AGREED_RING : {}) },
      heal: 1300,
      convergeTicks: 1500,
      claims: holds(...CONVERGENCE_CHECKERS.filter((checker) => checker !== 'acknowledged-writes')),
    });
  },
};

/**
 * Writes that leave all replicas alike without any repair: registers, or deletions too, but then one at a time, since
 * replicas judge a deletion by what each of them holds just then.
 */
function drawConflictFreeWorkload(
  dice: Dice,
): Pick<WorkloadPlan, 'kind' | 'clients' | 'operations' | 'loop'> {
  const thinkTicks = 25;
  return dice.below(2) === 0
    ? { kind: 'registers', clients: 4, operations: 40, loop: { kind: 'closed', thinkTicks } }
    : { kind: 'churn', clients: 1, operations: 12, loop: { kind: 'closed', thinkTicks } };
}

/** No packet is lost and nothing is offered without need: stabilization alone restores each key, and moves little. */
export const LOSSLESS_STABILIZATION: Hunt = {
  name: 'lossless moves',
  build: (seed) => {
    const dice = huntDice(seed, 'lossless');
    const hosts = 5 + dice.below(2);
    const victim = 2 + dice.below(hosts - 2);
    const at = 720 + dice.below(250);
    return buildScenario(seed, {
      title: 'stabilization alone restores every key after a join or a failure',
      hosts,
      starts: { [hosts]: 640 + dice.below(60) },
      settings: { ...QUICK, ...WITHOUT_AGREED_RING, antiEntropyIntervalTicks: ticks(0) },
      latency: { kind: 'uniform', min: 1, max: 5 },
      workload: { ...WORKLOAD, ...drawConflictFreeWorkload(dice), keys: 12 },
      actions: dice.below(2) === 0 ? [] : [{ kind: 'crash', at, hosts: only(victim) }],
      heal: 1200,
      healsFaults: false,
      convergeTicks: 900,
      claims: holds(...CONVERGENCE_CHECKERS, 'detector-accuracy', 'minimal-movement'),
    });
  },
};

/** After the last write, many nodes join at once over a lossy network: offers are repeated until each is confirmed. */
export const MANY_JOINS: Hunt = {
  name: 'crowd at the door',
  build: (seed) => {
    const dice = huntDice(seed, 'crowd');
    const [hosts, first] = dice.pick([
      [8, 4],
      [6, 4],
      [5, 4],
      [4, 4],
    ] as const);
    const at = 1010 + dice.below(100);
    const late = Array.from({ length: hosts - first + 1 }, (_, index) => [first + index, at] as const);
    const loss = { kind: 'loss', links: {}, ratio: share(20 + dice.below(20), 100) } as const;
    return buildScenario(seed, {
      title: 'every key reaches its new replicas though offers are lost',
      hosts,
      starts: Object.fromEntries(late),
      settings: { ...NO_REMOVALS, ...WITHOUT_AGREED_RING, antiEntropyIntervalTicks: ticks(0) },
      latency: { kind: 'uniform', min: 1, max: 20 },
      workload: { ...WORKLOAD, ...drawConflictFreeWorkload(dice), keys: 10 },
      actions: [{ kind: 'install-fault', at: 1000, fault: 1, linkFault: loss }],
      heal: 1800,
      convergeTicks: 900,
      claims: holds('acknowledged-writes', 'convergence', 'exact-replicas', 'no-resurrection'),
    });
  },
};
