import type { Dice } from '../../../src/base/lib/random.ts';
import { ticks } from '../../../src/base/model/time.ts';
import type { Expectation } from '../../../src/scenario/expectation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { WorkloadPlan } from '../../../src/sim/workloads/workload-plan.ts';
import { only, slowDisks } from './host-faults.ts';
import { buildScenario, type Hunt, holds, huntDice, share, type TimedAction, WORKLOAD } from './hunt-plan.ts';
import { isolations, LinkFaults, packetFaults } from './link-faults.ts';

const AGREED: Scenario['settings'] = {
  agreedRing: true,
  suspectAfterTicks: ticks(125),
  removeAfterTicks: ticks(375),
  evictAfterTicks: ticks(700),
  joinPatienceTicks: ticks(300),
};

/** Draws a workload of one consistency level, with the checks for that level. */
function drawWorkload(
  dice: Dice,
  of: Partial<WorkloadPlan>,
): {
  readonly workload: WorkloadPlan;
  readonly claims: readonly Expectation[];
} {
  const each = { ...WORKLOAD, ...of };
  switch (dice.below(4)) {
    case 0:
      return {
        workload: { ...each, kind: 'registers', level: 'quorum' },
        claims: [{ checker: 'register', wanted: 'monotonic reads and read your writes' }],
      };
    case 1:
      return {
        workload: { ...each, kind: 'registers', level: 'linearizable' },
        claims: [{ checker: 'register', wanted: 'linearizable' }],
      };
    case 2:
      return {
        workload: { ...each, kind: 'cas', level: 'cas' },
        claims: [{ checker: 'register', wanted: 'linearizable' }],
      };
    default:
      return {
        workload: { ...each, kind: 'counters', level: 'cas' },
        claims: [...holds('counters'), { checker: 'register', wanted: 'linearizable' }],
      };
  }
}

/**
 * Draws three changes: a host leaves, is dismissed, pauses or crashes, or an operator steers the pending change. At
 * most one disk is lost, and only while there are more than two owners: otherwise data or the majority would be gone.
 */
function drawMemberChanges(dice: Dice, hosts: number, founders: number): readonly TimedAction[] {
  let disks = 1;
  let owners = founders;
  return Array.from({ length: 3 }, (_, nth): readonly TimedAction[] => {
    const at = 700 + nth * 700 + dice.below(500);
    const host = only(2 + dice.below(hosts - 1));
    const until = at + 20 + dice.below(600);
    switch (dice.below(6)) {
      case 0:
        owners -= 1;
        return [{ kind: 'leave', at, hosts: host }];
      case 1:
        return [{ kind: 'dismiss', at, hosts: host }];
      case 2: {
        disks -= 1;
        return [
          { kind: 'crash', at, hosts: host },
          {
            kind: 'restart',
            at: until,
            hosts: host,
            disk: { kind: disks >= 0 && owners > 2 ? 'lost' : 'kept' },
          },
        ];
      }
      case 3:
        return [
          { kind: 'pause', at, hosts: host },
          { kind: 'resume', at: until, hosts: host },
        ];
      case 4:
        return [
          { kind: 'steer', at, command: dice.pick(['cancel', 'halt'] as const) },
          { kind: 'steer', at: until, command: 'go-on' },
        ];
      default:
        return [
          { kind: 'crash', at, hosts: host },
          { kind: 'restart', at: until, hosts: host, disk: { kind: 'kept' } },
        ];
    }
  }).flat();
}

/** The ring changes, by agreement, under faults and load: what each level promises holds throughout. */
export const CHANGING_RING: Hunt = {
  name: 'changing ring',
  build: (seed) => {
    const dice = huntDice(seed, 'changing');
    const hosts = 5 + dice.below(3);
    const late = Array.from(
      { length: 1 + dice.below(2) },
      (_, nth) => [hosts - nth, 500 + dice.below(1500)] as const,
    );
    const { workload, claims } = drawWorkload(dice, { keys: 4, operations: 260, startTick: 300 });
    return buildScenario(seed, {
      title: 'what is promised holds while the ring changes',
      hosts,
      starts: Object.fromEntries(late),
      join: true,
      settings: AGREED,
      latency: { kind: 'uniform', min: 1, max: 8 },
      workload,
      actions: [
        ...packetFaults(dice, [0, 6]),
        ...drawMemberChanges(dice, hosts, hosts - late.length),
        { kind: 'steer', at: 3190, command: 'go-on' },
        ...isolations(dice, { hosts, count: dice.below(3), from: 600, within: 2000, longest: 500 }),
      ],
      heal: 3200,
      convergeTicks: 3500,
      claims: [
        ...claims,
        ...holds(
          'acknowledged-writes',
          'convergence',
          'exact-replicas',
          'ring-agreement',
          'agreed-ring',
          'quorum-arithmetic',
        ),
      ],
    });
  },
};

/**
 * The packets of the leader n1 are lost or held in the middle of a proposal, so the next owner becomes leader and
 * proposes another change. Sometimes all voters crash meanwhile, or the second leader is cut off too.
 */
function drawLeaderDispute(dice: Dice, links: LinkFaults): readonly TimedAction[] {
  const others = [2, 3, 4, 5];
  const cut = 520 + dice.below(130);
  const until = cut + 170 + dice.below(250);
  const power = cut + dice.below(90);
  const again = cut + 150 + dice.below(150);
  return [
    { kind: 'leave', at: 500, hosts: only(5) },
    // Some voters get no message of the first proposal at all.
    ...(dice.below(3) === 0 ? links.cut([1], [2, 4], 500, until) : []),
    ...(dice.below(2) === 0
      ? links.cut([1], others, cut, until)
      : links.hold([1], others, cut, cut + 90 + dice.below(150))),
    { kind: 'leave', at: cut + 20, hosts: only(4) },
    ...(dice.below(2) === 0
      ? [
          { kind: 'crash', at: power, hosts: { kind: 'numbers', numbers: others } } as const,
          {
            kind: 'restart',
            at: power + 5,
            hosts: { kind: 'numbers', numbers: others },
            disk: { kind: 'kept' },
          } as const,
          { kind: 'leave', at: power + 6, hosts: only(4) } as const,
        ]
      : []),
    ...(dice.below(3) === 0
      ? [
          ...links.cut([2], [1, 3, 4, 5], again, again + 250),
          { kind: 'leave', at: again + 20, hosts: only(3) } as const,
        ]
      : []),
  ];
}

/** Two ring leaders propose different changes, in turn and at once. Each epoch must be decided once. */
export const COMPETING_LEADERS: Hunt = {
  name: 'disputed chair',
  build: (seed) => {
    const dice = huntDice(seed, 'disputed');
    return buildScenario(seed, {
      title: 'each epoch is decided once although two leaders compete',
      hosts: 5,
      settings: {
        ...AGREED,
        ringIntervalTicks: ticks(40),
        suspectAfterTicks: ticks(60),
        evictAfterTicks: ticks(0),
        tokensPerNode: 8,
      },
      latency: { kind: 'uniform', min: 8, max: 20 },
      workload: undefined,
      actions: [
        ...(dice.below(3) === 0 ? packetFaults(dice, [5, 30]) : []),
        ...(dice.below(2) === 0 ? slowDisks(dice, 5) : []),
        ...drawLeaderDispute(dice, new LinkFaults(10)),
      ],
      heal: 1150,
      convergeTicks: 900,
      claims: holds('agreed-ring'),
    });
  },
};

/** Draws five changes in quick succession: a host leaves, or is away for so long that it is removed and joins again. */
function drawSuccessiveChanges(dice: Dice, hosts: number, links: LinkFaults): readonly TimedAction[] {
  return Array.from({ length: 5 }, (_, nth): readonly TimedAction[] => {
    const at = 420 + nth * 300 + dice.below(80);
    const host = 1 + dice.below(hosts);
    const others = Array.from({ length: hosts }, (_, index) => index + 1).filter((one) => one !== host);
    const lagging = dice.pick(others);
    const until = at + 100 + dice.below(180);
    const lag = until - 40 + dice.below(80);
    const unreachable = links.cut([...others, host], [lagging], lag, lag + 20 + dice.below(60));
    switch (dice.below(6)) {
      case 0:
        return [{ kind: 'leave', at, hosts: only(host) }];
      case 1:
        return [
          ...links.cut([host], others, at, until),
          ...links.cut(others, [host], at, until + dice.below(40)),
          ...unreachable,
        ];
      default:
        return [
          { kind: 'crash', at, hosts: only(host) },
          { kind: 'restart', at: until, hosts: only(host), disk: { kind: 'kept' } },
          ...unreachable,
        ];
    }
  }).flat();
}

/** Changes follow each other while clients read without pause and hand-overs take long: no promise is broken by any. */
export const SUCCESSIVE_CHANGES: Hunt = {
  name: 'one change after the other',
  build: (seed) => {
    const dice = huntDice(seed, 'turns');
    const hosts = 4 + dice.below(2);
    const { workload, claims } = drawWorkload(dice, {
      clients: 6,
      keys: 6,
      operations: 420,
      startTick: 300,
      reads: share(2, 3),
      timeoutTicks: 120,
      loop: { kind: 'closed', thinkTicks: 6 },
    });
    return buildScenario(seed, {
      title: 'what is promised holds while one change follows the other',
      hosts,
      starts: { [hosts]: 450 + dice.below(200) },
      join: true,
      settings: {
        ...AGREED,
        suspectAfterTicks: ticks(60),
        evictAfterTicks: ticks(80),
        joinPatienceTicks: ticks(150),
        stabilizeDelayTicks: ticks(60),
        tokensPerNode: 8,
      },
      latency: { kind: 'uniform', min: 1, max: 12 },
      workload,
      actions: [...slowDisks(dice, hosts), ...drawSuccessiveChanges(dice, hosts, new LinkFaults(10))],
      heal: 2000,
      convergeTicks: 1600,
      claims: [...claims, ...holds('acknowledged-writes', 'agreed-ring')],
    });
  },
};
