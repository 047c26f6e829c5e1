import type { Dice } from '../../../src/base/lib/random.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { allHosts, only, powerCuts, skewedClocks, slowDisks } from './host-faults.ts';
import type { Hunt, TimedAction } from './hunt-plan.ts';
import { buildScenario, holds, huntDice, NO_REMOVALS, share, WORKLOAD } from './hunt-plan.ts';

/** What level `quorum` promises; after a timeout writes are repeated and may show twice. */
const QUORUM_GUARANTEE = { checker: 'register', wanted: 'monotonic reads and read your writes' } as const;

/** Power fails again and again, in the middle of writes and snapshots, and counters run ahead of most clocks. */
export const REPEATED_POWER_CUTS: Hunt = {
  name: 'flickering power',
  build: (seed) => {
    const dice = huntDice(seed, 'flicker');
    const hosts = 3 + dice.below(3);
    return buildScenario(seed, {
      title: 'nothing acknowledged is lost and no version is issued twice, however often power fails',
      hosts,
      settings: { ...NO_REMOVALS, snapshotAfterEntries: dice.pick([4, 8, 32] as const) },
      latency: { kind: 'uniform', min: 1, max: 6 },
      workload: {
        ...WORKLOAD,
        kind: dice.pick(['registers', 'crud'] as const),
        clients: 6,
        keys: dice.pick([2, 16] as const),
        operations: 120,
        reads: share(1, 5),
        timeoutTicks: 60,
        loop: { kind: 'closed', thinkTicks: 3 },
      },
      actions: [
        ...skewedClocks(dice, hosts),
        ...slowDisks(dice, hosts),
        ...powerCuts(dice, { hosts, count: 5, from: 200, within: 500, longest: 10 }),
      ],
      heal: 900,
      convergeTicks: 900,
      claims: holds('acknowledged-writes', 'convergence', 'unique-versions'),
    });
  },
};

/**
 * Draws the damage: half of all entries, including those of the ring; or a few records, so that the replica stops
 * serving only a few keys.
 */
function drawDiskDamage(dice: Dice) {
  const workload = { ...WORKLOAD, operations: 300, singleWriter: true, reads: share(3, 5) };
  const loop = { kind: 'closed', thinkTicks: 5 } as const;
  if (dice.below(2) === 0) {
    const kind = dice.pick(['registers', 'churn'] as const);
    return {
      ratio: share(1, 2),
      workload: { ...workload, loop, kind, keys: 6 },
      claim: QUORUM_GUARANTEE,
      settings: {},
    };
  }
  const level = 'linearizable' as const;
  return {
    ratio: share(1, 24),
    workload: { ...workload, loop, level, keys: 24, timeoutTicks: 60 },
    claim: { checker: 'register', wanted: level } as const,
    // Frequent snapshots: the key of a damaged entry is known only if it is in a snapshot.
    settings: { snapshotAfterEntries: 2, snapshotGrowth: 1 },
  };
}

/**
 * Two replicas hold a write. The disk of one rots, and the other is down or cut off from the third. The damaged replica
 * must not serve before it has recovered the write.
 */
export const DISK_ROT: Hunt = {
  name: 'rotten disk',
  build: (seed) => {
    const dice = huntDice(seed, 'rot');
    const hosts = 3;
    const [knows, away, rotten] = dice.pick([
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
      [1, 3, 2],
    ] as const);
    const at = 300 + dice.below(100);
    const late = at + 700;
    const back = dice.pick([late, at + 400 + dice.below(120)]);
    const { ratio, workload, claim, settings } = drawDiskDamage(dice);
    const parted = (fault: number, from: number, groups: readonly (readonly number[])[]): TimedAction => {
      const linkFault = { kind: 'partition', groups, oneWay: false } as const;
      return { kind: 'install-fault', at: from, fault, linkFault };
    };
    return buildScenario(seed, {
      title: 'a replica whose disk has rotted does not say that nothing was written',
      hosts,
      settings: { ...NO_REMOVALS, hintLifeTicks: ticks(500), ...settings },
      latency: { kind: 'uniform', min: 1, max: 6 },
      workload,
      actions: [
        parted(10, at, [[knows, rotten], [away]]),
        { kind: 'set-disk', at: at + 190, hosts: only(rotten), disk: { kind: 'rot', ratio } },
        { kind: 'remove-fault', at: at + 200, fault: 10 },
        ...(back === late ? [] : [parted(11, at + 200, [[knows], [away]])]),
        { kind: 'crash', at: at + 200, hosts: allHosts(hosts) },
        { kind: 'restart', at: at + 201, hosts: only(away), disk: { kind: 'kept' } },
        { kind: 'restart', at: at + 201 + dice.below(30), hosts: only(rotten), disk: { kind: 'kept' } },
        { kind: 'restart', at: back, hosts: only(knows), disk: { kind: 'kept' } },
      ],
      heal: 1200,
      convergeTicks: 1500,
      claims: [claim, ...holds('acknowledged-writes', 'convergence', 'no-resurrection')],
    });
  },
};
