import type { Dice } from '../../../src/base/lib/random.ts';
import { key } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { WorkloadPlan } from '../../../src/sim/workloads/workload-plan.ts';
import { only, powerCuts } from './host-faults.ts';
import type { Hunt, TimedAction } from './hunt-plan.ts';
import { buildScenario, holds, huntDice, NO_REMOVALS, share, WORKLOAD } from './hunt-plan.ts';
import { isolations, LinkFaults, packetFaults } from './link-faults.ts';
import { type PlannedRequest, toActions } from './requests.ts';

/**
 * Reads from leased copies while packets are lost, delayed and duplicated, and hosts are cut off, pause and crash for
 * less than a lease. No read may be stale.
 */
export const LEASES_UNDER_FAULTS: Hunt = {
  name: 'lenders',
  build: (seed) => {
    const dice = huntDice(seed, 'lenders');
    const hosts = 3 + dice.below(2);
    return buildScenario(seed, {
      title: 'a copy under a lease is never outdated',
      hosts,
      settings: {
        ...NO_REMOVALS,
        cacheCoherence: 'lease',
        level: 'linearizable',
        cachePrefetch: dice.pick(['none', 'sequential'] as const),
      },
      latency: { kind: 'bimodal', fast: { min: 1, max: 8 }, slow: { min: 20, max: 70 }, tail: share(1, 8) },
      workload: {
        ...WORKLOAD,
        clients: hosts,
        keys: 2,
        operations: 400,
        reads: share(3, 4),
        coordinator: 'one',
        loop: { kind: 'closed', thinkTicks: 1 + dice.below(6) },
      },
      actions: [
        ...packetFaults(dice, [2, 8]),
        ...isolations(dice, { hosts, count: 2, from: 200, within: 600, longest: 150 }),
        ...pauses(dice, hosts),
        ...powerCuts(dice, { hosts, count: 4, from: 200, within: 400, longest: 30 }),
      ],
      heal: 1000,
      convergeTicks: 900,
      claims: [{ checker: 'register', wanted: 'linearizable' }, ...holds('staleness', 'convergence')],
    });
  },
};

/** Long enough that much can happen in the time of a lease. */
const LONG_LEASES: Scenario['settings'] = {
  cacheCoherence: 'lease',
  level: 'linearizable',
  leaseTicks: ticks(300),
  leaseMarginTicks: ticks(30),
  operationTimeoutTicks: ticks(500),
};

const READERS: WorkloadPlan = {
  ...WORKLOAD,
  kind: 'registers',
  operations: 700,
  reads: share(3, 4),
  coordinator: 'one',
  timeoutTicks: 600,
  loop: { kind: 'closed', thinkTicks: 3 },
};

/**
 * Two replicas grant a lease. One of them crashes for a moment, and then the reader is cut off. The restarted replica
 * must not acknowledge a write together with the third one, which granted no lease.
 */
export const LEASES_OVER_RESTARTS: Hunt = {
  name: 'lenders that start again',
  build: (seed) => {
    const dice = huntDice(seed, 'forgetful');
    const links = new LinkFaults(10);
    // The lease of n1 for n3 has expired before n2 crashes.
    const actions = [400, 1500].flatMap((from): readonly TimedAction[] => {
      const off = from + 350 + dice.below(200);
      const until = off + 350;
      return [
        ...links.cut([1], [3], from, until),
        ...links.cut([3], [1], from, until),
        { kind: 'crash', at: off, hosts: only(2) },
        { kind: 'restart', at: off + 1 + dice.below(5), hosts: only(2), disk: { kind: 'kept' } },
        ...links.cut([3], [2], off + 1, until),
        ...links.cut([2], [3], off + 1, until),
      ];
    });
    return buildScenario(seed, {
      title: 'a restarted replica waits for the leases of its previous incarnation',
      hosts: 3,
      settings: { ...NO_REMOVALS, ...LONG_LEASES },
      latency: { kind: 'uniform', min: 1, max: 4 },
      workload: { ...READERS, clients: 3, keys: 1, singleWriter: true },
      actions,
      heal: 2500,
      convergeTicks: 900,
      claims: [{ checker: 'register', wanted: 'linearizable' }, ...holds('staleness')],
    });
  },
};

/**
 * n2 and n3 grant a lease to n3, which is then cut off. n2 restarts twice, each time perhaps with a shorter lease, and
 * must not acknowledge a write together with n1. This is repeated, since the lengths are random.
 */
export const SHORTENED_LEASES: Hunt = {
  name: 'lenders with shorter leases',
  build: (seed) => {
    const links = new LinkFaults(10);
    const starts = Array.from({ length: 8 }, (_, round) => 400 + 800 * round);
    const restart = (at: number, host: number): readonly TimedAction[] => [
      { kind: 'crash', at, hosts: only(host) },
      { kind: 'restart', at: at + 2, hosts: only(host), disk: { kind: 'kept' } },
    ];
    const faults = starts.flatMap((from) => [
      ...links.cut([1], [3], from, from + 340),
      ...links.cut([3], [1], from, from + 340),
      ...links.cut([2], [3], from + 30, from + 340),
      ...links.cut([3], [2], from + 30, from + 340),
      ...restart(from + 32, 2),
      ...restart(from + 80, 2),
      ...restart(from + 350, 3),
    ]);
    const read = { kind: 'read', key: key('k') } as const;
    const requests = starts.flatMap((from): readonly PlannedRequest[] => [
      { at: from + 10, by: 3, operation: read },
      { at: from + 170, by: 1, operation: { kind: 'put', key: read.key, value: `v${from}` } },
      { at: from + 290, by: 3, operation: read },
    ]);
    return buildScenario(seed, {
      title: 'a restarted replica waits for its longest earlier lease',
      hosts: 3,
      settings: { ...NO_REMOVALS, ...LONG_LEASES, shortestLeaseTicks: 20 },
      latency: { kind: 'uniform', min: 1, max: 4 },
      actions: [...faults, ...toActions(requests)],
      heal: 6800,
      convergeTicks: 900,
      claims: [{ checker: 'register', wanted: 'linearizable' }],
    });
  },
};

/** A reader with a slow clock is cut off from replicas with fast ones, while it holds a long lease. */
export const DRIFTING_LEASES: Hunt = {
  name: 'lenders with fast clocks',
  build: (seed) => {
    const dice = huntDice(seed, 'drifting');
    const links = new LinkFaults(10);
    const drifts = [26, 26, 24].map(
      (numerator, index): TimedAction => ({
        kind: 'set-clock',
        at: 50,
        hosts: only(index + 1),
        clock: { kind: 'drift', numerator, denominator: 25 },
      }),
    );
    const cuts = [400, 1500].flatMap((start) => {
      const from = start + dice.below(100);
      return [...links.cut([1, 2], [3], from, from + 800), ...links.cut([3], [1, 2], from, from + 800)];
    });
    return buildScenario(seed, {
      title: 'the margin of a lease grows with its length',
      hosts: 3,
      settings: {
        ...NO_REMOVALS,
        cacheCoherence: 'lease',
        level: 'linearizable',
        leaseTicks: ticks(600),
        operationTimeoutTicks: ticks(1500),
      },
      latency: { kind: 'uniform', min: 1, max: 2 },
      workload: { ...READERS, clients: 3, keys: 1, singleWriter: true, operations: 1000, timeoutTicks: 1600 },
      actions: [...drifts, ...cuts],
      heal: 2500,
      convergeTicks: 2000,
      claims: [{ checker: 'register', wanted: 'linearizable' }],
    });
  },
};

/** Three pauses of random hosts, each about as long as a lease. */
function pauses(dice: Dice, hosts: number): readonly TimedAction[] {
  return [250, 450, 650].flatMap((from) => {
    const host = only(1 + dice.below(hosts));
    const at = from + dice.below(100);
    return [
      { kind: 'pause', at, hosts: host },
      { kind: 'resume', at: at + 20 + dice.below(120), hosts: host },
    ] as const;
  });
}
