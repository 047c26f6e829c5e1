import type { Key } from '../../../src/base/model/ids.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { only, skewedClocks } from './host-faults.ts';
import type { Hunt, TimedAction } from './hunt-plan.ts';
import { buildScenario, holds, huntDice, NO_REMOVALS, share, WORKLOAD } from './hunt-plan.ts';
import { createOwnerLookup, findHalfOwnedSlices, SAME_SLICE_PAIRS } from './keys.ts';
import { isolate, LinkFaults } from './link-faults.ts';
import { type PlannedRequest, toActions } from './requests.ts';

const HOSTS = 5;
const PAIRS = SAME_SLICE_PAIRS.slice(0, 16);
const PURGES: typeof NO_REMOVALS = { ...NO_REMOVALS, hintLifeTicks: ticks(500) };
const QUICK = { suspectAfterTicks: ticks(75), removeAfterTicks: ticks(200) };
const UNIFORM = { kind: 'uniform', min: 1, max: 3 } as const;

/**
 * One of two keys in a slice is deleted, and one replica has missed the other key. Its purge floor must not refuse that
 * key.
 */
export const PURGE_WITH_ABSENT_REPLICA: Hunt = {
  name: 'sleeper beside a purge',
  build: (seed) => {
    const dice = huntDice(seed, 'sleeper');
    const absent = 2 + dice.below(HOSTS - 1);
    const by = 1;
    const until = 1500 + dice.below(600);
    const removed = dice.below(2) === 0;
    const loss = { kind: 'loss', links: { to: [absent] }, ratio: share(dice.below(3), 4) } as const;
    const requests = PAIRS.flatMap(([deleted, kept]) => [
      { at: 400, by, operation: { kind: 'create', key: deleted, value: 'red' } as const },
      { at: 460, by, operation: { kind: 'create', key: kept, value: 'green' } as const },
      { at: 490 + dice.below(3), by, operation: { kind: 'delete', key: deleted } as const },
    ]);
    return buildScenario(seed, {
      title: 'a purge loses no other key of its slice although a replica was away',
      hosts: HOSTS,
      settings: {
        ...PURGES,
        ...(removed ? { ...QUICK, agreedRing: false } : {}),
        stabilizeStaggerTicks: ticks(20),
      },
      latency: UNIFORM,
      workload: undefined,
      actions: [
        ...toActions(requests),
        ...isolate({ host: absent, hosts: HOSTS, fault: 10, at: 455, until: 475 + dice.below(10) }),
        ...isolate({ host: absent, hosts: HOSTS, fault: 11, at: 494 + dice.below(20), until }),
        // With this loss the replica learns that it lacks records, but does not always receive them.
        { kind: 'install-fault', at: until, fault: 12, linkFault: loss },
        { kind: 'remove-fault', at: until + 200, fault: 12 },
      ],
      heal: 2200,
      convergeTicks: 1500,
      claims: holds('acknowledged-writes', 'no-resurrection', 'convergence', 'exact-replicas'),
    });
  },
};

/** A disk rots after a purge, and loses floors, tombstones and values independently. Deleted keys are created again. */
export const ROT_AFTER_PURGE: Hunt = {
  name: 'rot after a purge',
  build: (seed) => {
    const dice = huntDice(seed, 'purge rot');
    const host = 2 + dice.below(HOSTS - 1);
    const [by, level] = [1, 'cas'] as const;
    const back = 1500 + dice.below(100);
    const anew = (key: Key, at: number) => {
      return { at, by, operation: { kind: 'create', key, value: 'blue', level } as const };
    };
    const requests = PAIRS.flatMap(([deleted, kept], nth) => [
      { at: 400, by, operation: { kind: 'create', key: deleted, value: 'red', level } as const },
      { at: 420, by, operation: { kind: 'create', key: kept, value: 'green', level } as const },
      { at: 450, by, operation: { kind: 'delete', key: deleted, level } as const },
      ...(nth % 2 === 0 ? [] : [anew(deleted, back + 262 + dice.below(40))]),
    ]);
    const rot: TimedAction = {
      kind: 'set-disk',
      at: back - 20,
      hosts: only(host),
      disk: { kind: 'rot', ratio: share(1, 2) },
    };
    return buildScenario(seed, {
      title: 'what a disk loses after a purge is learnt again, and nothing deleted with it',
      hosts: HOSTS,
      settings: { ...PURGES, snapshotAfterEntries: 0 },
      latency: UNIFORM,
      workload: undefined,
      actions: [
        ...toActions(requests),
        rot,
        { kind: 'crash', at: back - 20, hosts: only(host) },
        { kind: 'restart', at: back, hosts: only(host), disk: { kind: 'kept' } },
        // The host is reachable while it asks for its lost records, but cut off when anti-entropy runs.
        ...isolate({ host, hosts: HOSTS, fault: 10, at: back, until: back + 181 + dice.below(18) }),
        ...isolate({ host, hosts: HOSTS, fault: 11, at: back + 215, until: back + 258 }),
      ],
      heal: 2000,
      convergeTicks: 1200,
      claims: [
        { checker: 'register', wanted: 'linearizable' },
        ...holds('acknowledged-writes', 'no-resurrection', 'convergence', 'exact-replicas'),
      ],
    });
  },
};

/** The node that takes the place of a dead owner has purged one key of a slice, and never held the other. */
export const STAND_IN_AFTER_PURGE: Hunt = {
  name: 'stand-in after a purge',
  build: (seed) => {
    const dice = huntDice(seed, 'stand-in');
    const by = 1;
    const requests = PAIRS.flatMap(([deleted, kept]) => [
      { at: 400, by, operation: { kind: 'create', key: deleted, value: 'red' } as const },
      { at: 420, by, operation: { kind: 'create', key: kept, value: 'green' } as const },
      { at: 450, by, operation: { kind: 'delete', key: deleted } as const },
    ]);
    const at = 1700 + dice.below(200);
    return buildScenario(seed, {
      title: 'a stand-in for a dead owner accepts records below its purge floor',
      hosts: HOSTS,
      settings: { ...PURGES, ...QUICK, agreedRing: false },
      latency: UNIFORM,
      workload: undefined,
      actions: [...toActions(requests), { kind: 'crash', at, hosts: only(2 + dice.below(HOSTS - 1)) }],
      heal: 2300,
      healsFaults: false,
      convergeTicks: 900,
      claims: holds('acknowledged-writes', 'no-resurrection', 'convergence', 'exact-replicas'),
    });
  },
};

const MANY_HOSTS = 7;
const HALF_OWNED = findHalfOwnedSlices(MANY_HOSTS);
const NON_OWNERS = [
  [1, 2],
  [3, 4],
  [5, 6],
  [7, 1],
] as const;

/**
 * A coordinator whose clock is far ahead deletes a key. Other keys of its slice are written at the same time over slow
 * links, or after the purge by coordinators whose clocks are behind.
 */
export const WRITES_BESIDE_TOMBSTONE: Hunt = {
  name: 'beside a young tombstone',
  build: (seed) => {
    const dice = huntDice(seed, 'beside');
    const [slow, behind] = dice.pick(NON_OWNERS);
    const slices = HALF_OWNED.filter(
      ({ nonOwners }) => nonOwners.includes(slow) && nonOwners.includes(behind),
    );
    const others = Array.from({ length: MANY_HOSTS }, (_, index) => index + 1).filter(
      (host) => host !== slow,
    );
    const ahead = dice.pick(others.filter((host) => host !== behind));
    const at = 500;
    const links = new LinkFaults(10);
    const requests = slices.flatMap(({ deleted, kept }): readonly PlannedRequest[] => [
      { at: 400, by: ahead, operation: { kind: 'put', key: deleted, value: 'red' } },
      { at, by: ahead, operation: { kind: 'delete', key: deleted } },
      ...kept.map((key): PlannedRequest => {
        const operation = { kind: 'put', key, value: 'green' } as const;
        return dice.below(2) === 0
          ? { at: at - 10 + dice.below(12), by: slow, operation }
          : { at: at + 800 + dice.below(300), by: behind, operation };
      }),
    ]);
    return buildScenario(seed, {
      title: 'a purge takes no write with it that began before all knew of the deletion',
      hosts: MANY_HOSTS,
      // A purge needs two cycles of comparisons, and only short ones end just as the slow writes arrive.
      settings: { ...PURGES, antiEntropyIntervalTicks: ticks(seed % 2 === 0 ? 150 : 25) },
      latency: UNIFORM,
      workload: undefined,
      actions: [
        { kind: 'set-clock', at: 10, hosts: only(ahead), clock: { kind: 'offset', ticks: 3000 } },
        ...links.slow([slow], others, { at: at - 15, until: at + 12, by: 150 + dice.below(40) }),
        ...toActions(requests),
      ],
      heal: 1700,
      convergeTicks: 900,
      claims: holds('acknowledged-writes', 'no-resurrection', 'convergence', 'exact-replicas'),
    });
  },
};

/** Writes arrive after their deletion was purged, and keys are written again by hosts whose clocks are behind. */
export const LATE_WRITES_AFTER_PURGE: Hunt = {
  name: 'late after a purge',
  build: (seed) => {
    const dice = huntDice(seed, 'late');
    // With one key, most hosts learn of the high version of its deletion only by anti-entropy.
    const keys = PAIRS.slice(0, dice.pick([1, 16] as const)).map(([first]) => first);
    const ahead = 2 + dice.below(HOSTS - 1);
    const requests = keys.flatMap((key, nth) => [
      { at: 400 + nth, by: 1, operation: { kind: 'put', key, value: 'red' } as const },
      { at: 450 + nth, by: ahead, operation: { kind: 'delete', key } as const },
      ...(nth % 2 === 0 && keys.length > 1
        ? []
        : [
            {
              at: 2000 + nth,
              by: 1 + dice.below(HOSTS),
              operation: { kind: 'put', key, value: 'blue', level: 'linearizable' } as const,
            },
          ]),
    ]);
    const late = keys.map((_, nth): TimedAction => {
      const packet = {
        kind: 'packet',
        from: 1,
        to: 2 + dice.below(HOSTS - 1),
        sentAt: 400 + nth,
        nth: 1,
      } as const;
      const linkFault = { ...packet, effect: { kind: 'late', by: 1700 } } as const;
      return { kind: 'install-fault', at: 300, fault: 20 + nth, linkFault };
    });
    return buildScenario(seed, {
      title: 'late writes do not undo a purge, and new writes after it are kept',
      hosts: HOSTS,
      settings: PURGES,
      latency: UNIFORM,
      workload: undefined,
      actions: [
        ...late,
        { kind: 'set-clock', at: 10, hosts: only(ahead), clock: { kind: 'offset', ticks: 3000 } },
        ...toActions(requests),
      ],
      heal: 2200,
      convergeTicks: 900,
      claims: holds('acknowledged-writes', 'no-resurrection', 'convergence'),
    });
  },
};

const OWNERS = createOwnerLookup(HOSTS);

/**
 * The read repair for a replica that missed a put arrives after the key was deleted and purged. The replica has
 * restarted and not met all members again, so its floor does not apply. No reader may see the value.
 */
export const LATE_REPAIR_AFTER_PURGE: Hunt = {
  name: 'late to who has not met all',
  build: (seed) => {
    const dice = huntDice(seed, 'unmet');
    const [unreachable, gone] = dice.pick([
      [1, 2],
      [2, 5],
      [3, 4],
      [4, 2],
      [5, 3],
    ] as const);
    // Only keys that the crashed host does not own, since nothing is promised of a node that stands in for it.
    const keys = PAIRS.flat().filter(
      (key) => OWNERS(key).includes(unreachable) && !OWNERS(key).includes(gone),
    );
    const others = [1, 2, 3, 4, 5].filter((host) => host !== unreachable && host !== gone);
    const links = new LinkFaults(10);
    const requests = keys.slice(0, 4).flatMap((key): readonly PlannedRequest[] => [
      {
        at: 400,
        by: dice.pick(others),
        operation: { kind: 'put', key, value: 'red', level: 'linearizable' },
      },
      { at: 412, by: dice.pick(others), operation: { kind: 'read', key } },
      { at: 450, by: dice.pick(others), operation: { kind: 'delete', key } },
      ...[0, 1, 2].map((nth): PlannedRequest => {
        return { at: 1960 + 40 * nth, by: dice.pick(others), operation: { kind: 'read', key } };
      }),
    ]);
    return buildScenario(seed, {
      title: 'no reader sees what comes late after a purge',
      hosts: HOSTS,
      settings: { ...PURGES, ...QUICK, agreedRing: false },
      latency: UNIFORM,
      workload: undefined,
      actions: [
        ...links.cut(others, [unreachable], 400, 411),
        ...links.slow(others, [unreachable], { at: 413, until: 430, by: 1500 }),
        { kind: 'crash', at: 1500, hosts: only(gone) },
        { kind: 'crash', at: 1860, hosts: only(unreachable) },
        { kind: 'restart', at: 1861, hosts: only(unreachable), disk: { kind: 'kept' } },
        ...toActions(requests),
      ],
      heal: 2200,
      convergeTicks: 900,
      claims: [
        { checker: 'register', wanted: 'linearizable' },
        ...holds('acknowledged-writes', 'no-resurrection', 'convergence'),
      ],
    });
  },
};

/** Values expire by clocks that differ, while others write the same keys. */
export const EXPIRY_WITH_SKEW: Hunt = {
  name: 'expiry by lying clocks',
  build: (seed) => {
    const dice = huntDice(seed, 'expiry');
    return buildScenario(seed, {
      title: 'an expiry deletes no newer write',
      hosts: 3,
      settings: PURGES,
      latency: UNIFORM,
      workload: { ...WORKLOAD, kind: 'crud', clients: 3, keys: 3, operations: 100, ttl: 60 },
      actions: skewedClocks(dice, 3),
      heal: 900,
      convergeTicks: 900,
      claims: holds('acknowledged-writes', 'no-resurrection', 'convergence', 'unique-versions'),
    });
  },
};
