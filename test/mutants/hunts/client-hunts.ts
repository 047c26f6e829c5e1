import { key } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { allHosts, away, outages, powerCuts, skewedClocks } from './host-faults.ts';
import { buildScenario, type Hunt, holds, huntDice, NO_REMOVALS, share, WORKLOAD } from './hunt-plan.ts';
import { isolations, packetFaults } from './link-faults.ts';
import { toActions } from './requests.ts';

const ORDERS = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
] as const;

/** Packets are lost, delayed and duplicated, and hosts crash and are cut off, but no member is removed. */
export const STEADY_GROUP: Hunt = {
  name: 'steady group',
  build: (seed) => {
    const dice = huntDice(seed, 'steady');
    const hosts = 3 + dice.below(3);
    const singleWriter = dice.below(2) === 0;
    return buildScenario(seed, {
      title: 'clients of a steady group read what was written',
      hosts,
      settings: NO_REMOVALS,
      latency: { kind: 'bimodal', fast: { min: 1, max: 6 }, slow: { min: 40, max: 160 }, tail: share(1, 8) },
      workload: { ...WORKLOAD, singleWriter, keys: 1 + dice.below(2), reads: share(3, 5) },
      actions: [
        ...packetFaults(dice, [1, 2]),
        ...outages(dice, { hosts, count: 2, from: 200, within: 600, longest: 150 }),
        ...isolations(dice, { hosts, count: 1, from: 200, within: 600, longest: 250 }),
      ],
      heal: 1200,
      convergeTicks: 1000,
      claims: [
        {
          checker: 'register',
          wanted: singleWriter ? 'linearizable' : 'monotonic reads and read your writes',
        },
        ...holds('acknowledged-writes', 'convergence', 'exact-replicas'),
      ],
    });
  },
};

/**
 * Replicas judge writes by their own records, and duplicates arrive late, even after a restart. Each operation must
 * still have one result.
 */
export const LATE_DUPLICATES: Hunt = {
  name: 'late second copies',
  build: (seed) => {
    const dice = huntDice(seed, 'copies');
    const links = {};
    return buildScenario(seed, {
      title: 'a write that was refused once is refused again',
      hosts: 5,
      settings: { ...NO_REMOVALS, judgeByQuorum: false },
      latency: { kind: 'uniform', min: 1, max: 3 },
      workload: { ...WORKLOAD, kind: 'churn', clients: 4, keys: 1, operations: 100, retries: 0 },
      actions: [
        ...skewedClocks(dice, 5),
        {
          kind: 'install-fault',
          at: 0,
          fault: 1,
          linkFault: { kind: 'duplicate', links, ratio: share(1, 2) },
        },
        {
          kind: 'install-fault',
          at: 0,
          fault: 2,
          linkFault: { kind: 'reorder', links, ratio: share(1, 3), by: 60 },
        },
        ...powerCuts(dice, { hosts: 5, count: 8, from: 200, within: 400, longest: 4 }),
      ],
      heal: 900,
      convergeTicks: 900,
      claims: holds('convergence'),
    });
  },
};

/** A key whose replicas are the first three of four hosts. */
const KEY = key('lime');

/**
 * One replica is down during a put, and another one during the next read. Then the fourth host writes, whose clock is
 * far behind. Each operation must get its reply soon.
 */
export const ONE_REPLICA_DOWN: Hunt = {
  name: 'one away after the other',
  build: (seed) => {
    const dice = huntDice(seed, 'prompt');
    const rounds = Array.from({ length: 3 }, (_, nth) => {
      const [by, first, second] = dice.pick(ORDERS);
      const at = 300 + 450 * nth;
      return {
        actions: [...away(first, at, at + 100), ...away(second, at + 120, at + 300)],
        requests: [
          { at: at + 10, by, operation: { kind: 'put', key: KEY, value: `${nth}` } },
          { at: at + 150, by, operation: { kind: 'read', key: KEY } },
          { at: at + 310, by: 4, operation: { kind: 'put', key: KEY, value: `${nth} again` } },
        ] as const,
      };
    });
    return buildScenario(seed, {
      title: 'operations get their replies while one replica is down',
      hosts: 4,
      settings: { ...NO_REMOVALS, antiEntropyIntervalTicks: ticks(0), hintLifeTicks: ticks(0) },
      latency: { kind: 'uniform', min: 15, max: 25 },
      workload: undefined,
      actions: [
        { kind: 'set-clock', at: 1, hosts: allHosts(3), clock: { kind: 'offset', ticks: 1000 } },
        ...rounds.flatMap(({ actions }) => actions),
        ...toActions(rounds.flatMap(({ requests }) => requests)),
      ],
      heal: 1700,
      convergeTicks: 300,
      claims: holds('bounded-stall'),
    });
  },
};
