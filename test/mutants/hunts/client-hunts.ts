import { key } from '../../../src/core/ids.ts';
import { ticks } from '../../../src/core/time.ts';
import { huntDice } from '../hunt-dice.ts';
import { asked } from './asked.ts';
import type { Hunt } from './ground.ts';
import { holds, PATIENT, scenarioOf, share, WORKLOAD } from './ground.ts';
import { everybody, lyingClocks, powerCuts } from './host-troubles.ts';
import { accidents, away, cuts, outages } from './troubles.ts';

const ORDERS = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
] as const;

/** Nobody is removed, packets are lost, late and doubled, hosts crash and are cut off: what clients see is in order. */
export const STEADY: Hunt = {
  name: 'steady group',
  build: (seed) => {
    const dice = huntDice(seed, 'steady');
    const hosts = 3 + dice.below(3);
    const singleWriter = dice.below(2) === 0;
    return scenarioOf(seed, {
      title: 'clients of a steady group read what was written',
      hosts,
      settings: PATIENT,
      latency: { kind: 'bimodal', fast: { min: 1, max: 6 }, slow: { min: 40, max: 160 }, tail: share(1, 8) },
      workload: { ...WORKLOAD, singleWriter, keys: 1 + dice.below(2), reads: share(3, 5) },
      actions: [
        ...accidents(dice, [1, 2]),
        ...outages(dice, { hosts, count: 2, from: 200, within: 600, longest: 150 }),
        ...cuts(dice, { hosts, count: 1, from: 200, within: 600, longest: 250 }),
      ],
      heal: 1200,
      converge: 1000,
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

/** Replicas judge by what they hold, and second copies of a question come late, to a later life too: one outcome stays. */
export const COPIES: Hunt = {
  name: 'late second copies',
  build: (seed) => {
    const dice = huntDice(seed, 'copies');
    const links = {};
    return scenarioOf(seed, {
      title: 'what was refused once is refused for good',
      hosts: 5,
      settings: { ...PATIENT, judgeByQuorum: false },
      latency: { kind: 'uniform', min: 1, max: 3 },
      workload: { ...WORKLOAD, kind: 'churn', clients: 4, keys: 1, operations: 100, retries: 0 },
      actions: [
        ...lyingClocks(dice, 5),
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
      converge: 900,
      claims: holds('convergence'),
    });
  },
};

/** Of hosts 1 to 4 its replicas are the first three. */
const LIME = key('lime');

/**
 * One replica is away for a put, and for the read after it another one that has it; then a stranger writes, whose clock is
 * far behind. Each of them is answered, and soon.
 */
export const PROMPT: Hunt = {
  name: 'one away after the other',
  build: (seed) => {
    const dice = huntDice(seed, 'prompt');
    const rounds = Array.from({ length: 3 }, (_, nth) => {
      const [by, first, second] = dice.pick(ORDERS);
      const at = 300 + 450 * nth;
      return {
        actions: [...away(first, at, at + 100), ...away(second, at + 120, at + 300)],
        requests: [
          { at: at + 10, by, operation: { kind: 'put', key: LIME, value: `${nth}` } },
          { at: at + 150, by, operation: { kind: 'read', key: LIME } },
          { at: at + 310, by: 4, operation: { kind: 'put', key: LIME, value: `${nth} again` } },
        ] as const,
      };
    });
    return scenarioOf(seed, {
      title: 'while one is away the others answer',
      hosts: 4,
      settings: { ...PATIENT, antiEntropyIntervalTicks: ticks(0), hintLifeTicks: ticks(0) },
      latency: { kind: 'uniform', min: 15, max: 25 },
      workload: undefined,
      actions: [
        { kind: 'set-clock', at: 1, hosts: everybody(3), clock: { kind: 'offset', ticks: 1000 } },
        ...rounds.flatMap(({ actions }) => actions),
        ...asked(rounds.flatMap(({ requests }) => requests)),
      ],
      heal: 1700,
      converge: 300,
      claims: holds('bounded-stall'),
    });
  },
};
