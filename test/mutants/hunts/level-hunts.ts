import { key } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { only, skewedClocks, slowDisks } from './host-faults.ts';
import { buildScenario, type Hunt, holds, huntDice, NO_REMOVALS, share, WORKLOAD } from './hunt-plan.ts';
import { packetFaults } from './link-faults.ts';
import { toActions } from './requests.ts';

const LINEARIZABLE = { checker: 'register', wanted: 'linearizable' } as const;

const COUNTED = { counters: ['counters'], cas: [] } as const;
const SLOW_TAIL = { kind: 'bimodal', fast: { min: 1, max: 6 }, slow: { min: 30, max: 60 } } as const;
const NO_PAUSE = { kind: 'closed', thinkTicks: 1 } as const;

/** Clients compare and set one key, and ballots are lost all the time: a change is done once or not at all. */
export const COMPETING_BALLOTS: Hunt = {
  name: 'rival ballots',
  build: (seed) => {
    const dice = huntDice(seed, 'rivals');
    const kind = dice.pick(['counters', 'cas'] as const);
    return buildScenario(seed, {
      title: 'a change is done once or not at all, however many ballots it takes',
      hosts: 3,
      settings: {
        ...NO_REMOVALS,
        ballotPatienceTicks: ticks(dice.pick([12, 30, 60] as const)),
        lineageLength: dice.pick([1, 2, 32] as const),
        operationTimeoutTicks: ticks(dice.pick([60, 200, 1000] as const)),
      },
      latency: { ...SLOW_TAIL, tail: share(1, 4) },
      workload: {
        ...WORKLOAD,
        kind,
        level: 'cas',
        keys: 1,
        operations: 80,
        timeoutTicks: 1200,
        loop: NO_PAUSE,
      },
      actions: packetFaults(dice, [0, 4]),
      heal: 1500,
      convergeTicks: 700,
      claims: [LINEARIZABLE, ...holds('acknowledged-writes', ...COUNTED[kind])],
    });
  },
};

/**
 * Two coordinators compete for each key, and a replica crashes after its promise, which must still bind it after the
 * restart.
 */
export const PROMISES_OVER_CRASHES: Hunt = {
  name: 'promises through crashes',
  build: (seed) => {
    const dice = huntDice(seed, 'ballots');
    const voter = only(3);
    const rounds = Array.from({ length: 40 }, (_, nth) => {
      const k = key(`m${nth}`);
      const at = 200 + 30 * nth;
      const change = (by: number, value: string) => {
        const operation = { kind: 'cas', key: k, expected: null, value: `${value}${nth}` } as const;
        return { at: at + dice.below(40), by, operation };
      };
      const read = { kind: 'read', key: k, level: 'cas' } as const;
      const reads = [80, 110].map((after) => ({ at: at + after, by: 1 + dice.below(2), operation: read }));
      const crash = at + dice.below(26);
      return {
        requests: [change(1, 'a'), change(2, 'b'), change(1, 'c'), ...reads],
        crash: [
          { kind: 'crash', at: crash, hosts: voter },
          { kind: 'restart', at: crash + 1 + dice.below(3), hosts: voter, disk: { kind: 'kept' } },
        ] as const,
      };
    });
    return buildScenario(seed, {
      title: 'compare-and-set is exact although a replica crashes after its promise',
      hosts: 3,
      settings: { ...NO_REMOVALS, snapshotAfterEntries: 2, snapshotGrowth: dice.pick([1, 2] as const) },
      latency: { ...SLOW_TAIL, tail: share(1, 3) },
      workload: undefined,
      actions: [
        ...slowDisks(dice, 3),
        ...toActions(rounds.flatMap(({ requests }) => requests)),
        ...rounds.flatMap(({ crash }) => crash),
      ],
      // Links stay slow, and a repair that a promise blocks needs a ballot of its own.
      heal: 1600,
      convergeTicks: 1500,
      claims: [LINEARIZABLE, ...holds('acknowledged-writes', 'convergence')],
    });
  },
};

/** Puts meet the first ballot of their key half-way, over and over, each time on another key. */
export const MIXED_LEVELS: Hunt = {
  name: 'puts beside ballots',
  build: (seed) => {
    const dice = huntDice(seed, 'mixed');
    const requests = Array.from({ length: 40 }, (_, nth) => {
      const k = key(`m${nth}`);
      const [at, level] = [200 + 30 * nth, 'linearizable'] as const;
      const by = () => 1 + dice.below(3);
      const soon = () => at + dice.below(60);
      return [
        { at, by: by(), operation: { kind: 'put', key: k, value: `a${nth}`, level } as const },
        ...['b', 'c'].map((name) => {
          return {
            at: soon(),
            by: by(),
            operation: { kind: 'put', key: k, value: `${name}${nth}`, level } as const,
          };
        }),
        ...[`a${nth}`, `b${nth}`].map((expected) => {
          return {
            at: soon(),
            by: by(),
            operation: { kind: 'cas', key: k, expected, value: `${expected}+` } as const,
          };
        }),
        ...[30, 60, 90, 120].map((after) => {
          return {
            at: at + after + dice.below(30),
            by: by(),
            operation: { kind: 'read', key: k, level } as const,
          };
        }),
      ];
    });
    return buildScenario(seed, {
      title: 'puts and compare-and-set share a key as one register',
      hosts: 3,
      settings: NO_REMOVALS,
      latency: { ...SLOW_TAIL, tail: share(1, 3) },
      workload: undefined,
      actions: [...skewedClocks(dice, 3), ...packetFaults(dice, [0, 3]), ...toActions(requests.flat())],
      // Links stay slow, and a repair that a promise blocks needs a ballot of its own.
      heal: 1600,
      convergeTicks: 1500,
      claims: [LINEARIZABLE, ...holds('acknowledged-writes', 'convergence')],
    });
  },
};
