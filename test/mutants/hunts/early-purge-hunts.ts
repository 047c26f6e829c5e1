import { type Key, key as toKey } from '../../../src/base/model/ids.ts';
import type { Operation } from '../../../src/base/model/operation.ts';
import { ticks } from '../../../src/base/model/time.ts';
import { only } from './host-faults.ts';
import { buildScenario, type Hunt, holds, huntDice, NO_REMOVALS, type TimedAction } from './hunt-plan.ts';
import { createOwnerLookup } from './keys.ts';
import { isolate } from './link-faults.ts';
import { type PlannedRequest, toActions } from './requests.ts';

const LATENCY = { kind: 'uniform', min: 1, max: 2 } as const;
const START = 200;

const listKeys = (prefix: string, count: number): readonly Key[] =>
  Array.from({ length: count }, (_, index) => toKey(`${prefix}${index}`));

const create = (key: Key, repeated: boolean): Operation => ({
  kind: 'create',
  key,
  value: 'job',
  token: { id: `create-${key}`, repeated },
});

/** Creates and deletes each key, within five ticks for each. */
function planJobs(keys: readonly Key[], start = START): readonly PlannedRequest[] {
  return keys.flatMap((key, index) => [
    { at: start + 5 * index, by: 1, operation: create(key, false) },
    { at: start + 5 * index + 40, by: 1, operation: { kind: 'delete', key } as const },
  ]);
}

/** The tombstones fill the nodes. These restart sooner than a tombstone may go, and take snapshots in between. */
export const RESTARTS_BESIDE_TOMBSTONES: Hunt = {
  name: 'restarts beside tombstones',
  build: (seed) => {
    const end = 9_000;
    const overwrites = Array.from({ length: 800 }, (_, index) => ({
      at: 100 + 10 * index,
      by: 1,
      operation: { kind: 'put', key: toKey('busy'), value: 'x' } as const,
    }));
    const later = listKeys('later', 40).map((key, index) => ({
      at: end + 5 * index,
      by: 2,
      operation: { kind: 'put', key, value: 'x' } as const,
    }));
    const requests = toActions([...planJobs(listKeys('job', 60)), ...overwrites, ...later]).map((action) =>
      action.at < end ? action : { ...action, expectedAnswer: { answer: 'ok' } as const },
    );
    const restarts = [2_500, 5_500].flatMap((at) =>
      [1, 2, 3].flatMap((host): TimedAction[] => [
        { kind: 'crash', at: at + 100 * host, hosts: only(host) },
        { kind: 'restart', at: at + 100 * host + 20, hosts: only(host), disk: { kind: 'kept' } },
      ]),
    );
    return buildScenario(seed, {
      title: 'Deleted keys make room, although the nodes restart',
      hosts: 3,
      settings: {
        ...NO_REMOVALS,
        level: 'linearizable',
        maxMemoryBytes: 40_000,
        minTombstoneTicks: ticks(6_000),
        antiEntropyIntervalTicks: ticks(100),
      },
      latency: LATENCY,
      workload: undefined,
      actions: [...requests, ...restarts],
      heal: end + 300,
      convergeTicks: 200,
      claims: holds('expected-answers'),
    });
  },
};

const SLOW_CYCLE_TICKS = 1_000;
/** Twelve cycles, and two for each peer. Then a new process purges. */
const FIRST_PURGE_AT = 20 * SLOW_CYCLE_TICKS;

/** Anti-entropy is slow. Creates are retried at each node while their tombstones go, and then at a node that joins. */
export const RETRIES_AFTER_EARLY_PURGE: Hunt = {
  name: 'retries after an early purge',
  build: (seed) => {
    const dice = huntDice(seed, 'early purge');
    const keys = listKeys('job', 200);
    const joinAt = FIRST_PURGE_AT + 6 * SLOW_CYCLE_TICKS + dice.below(SLOW_CYCLE_TICKS);
    const retry = (at: number, by: number) => ({ at, by, operation: create(dice.pick(keys), true) });
    const retries = [
      ...Array.from({ length: 600 }, (_, index) => retry(FIRST_PURGE_AT + 8 * index, 1 + dice.below(5))),
      ...Array.from({ length: 100 }, (_, index) => retry(joinAt + 1 + 4 * index, 6)),
    ];
    return buildScenario(seed, {
      title: 'A retry is not applied again after its tombstone was purged early',
      hosts: 6,
      starts: { 6: joinAt },
      join: true,
      settings: {
        ...NO_REMOVALS,
        level: 'linearizable',
        maxMemoryBytes: 115_000,
        minTombstoneTicks: ticks(1_000),
        antiEntropyIntervalTicks: ticks(SLOW_CYCLE_TICKS),
        gossipIntervalTicks: ticks(100),
        retireIntervalTicks: ticks(250),
      },
      latency: LATENCY,
      workload: undefined,
      actions: toActions([...planJobs(keys), ...retries]),
      heal: joinAt + 500,
      convergeTicks: 200,
      claims: holds('idempotency'),
    });
  },
};

/** The replicas come under pressure while the fourth owner is cut off. It gets the retries as soon as it is back. */
export const OWNER_CUT_OFF_FROM_PURGE: Hunt = {
  name: 'owner cut off from a purge',
  build: (seed) => {
    const ownersOf = createOwnerLookup(4);
    const listOthersKeys = (prefix: string) =>
      listKeys(prefix, 200).filter((key) => !ownersOf(key).includes(4));
    const keys = listOthersKeys('job').slice(0, 20);
    const back = 3_500 + huntDice(seed, 'cut off').below(100);
    const values = listOthersKeys('value').map((key, index) => ({
      at: 3_000 + 5 * index,
      by: 1,
      operation: { kind: 'put', key, value: 'x'.repeat(1_000) } as const,
    }));
    const retries = keys.map((key) => ({ at: back, by: 4, operation: create(key, true) }));
    return buildScenario(seed, {
      title: 'No tombstone is purged early before all owners know of it',
      hosts: 4,
      settings: {
        ...NO_REMOVALS,
        level: 'linearizable',
        maxMemoryBytes: 40_000,
        minTombstoneTicks: ticks(500),
        antiEntropyIntervalTicks: ticks(100),
      },
      latency: LATENCY,
      workload: undefined,
      actions: [
        ...toActions([...planJobs(keys), ...values.slice(0, 16), ...retries]),
        ...isolate({ host: 4, hosts: 4, fault: 1, at: 2_900, until: back - 1 }),
      ],
      heal: back + 200,
      convergeTicks: 200,
      claims: holds('idempotency'),
    });
  },
};

/** A hint outlasts the value that it carries. Its delivery is so late that a new epoch has voided the purge floors. */
export const HINT_AFTER_EARLY_PURGE: Hunt = {
  name: 'hint after an early purge',
  build: (seed) => {
    const keys = listKeys('job', 80);
    const requests = keys.flatMap((key, index) => [
      { at: 600 + 2 * index, by: 1, operation: { kind: 'put', key, value: 'job' } as const },
      { at: 1_500 + 2 * index, by: 1, operation: { kind: 'delete', key } as const },
    ]);
    return buildScenario(seed, {
      title: 'No tombstone is purged while a hint has its value',
      hosts: 5,
      starts: { 5: 4_000 },
      join: true,
      settings: {
        evictAfterTicks: ticks(0),
        maxMemoryBytes: 21_000,
        minTombstoneTicks: ticks(500),
        antiEntropyIntervalTicks: ticks(40),
        hintReplayTicks: ticks(5_000),
      },
      latency: LATENCY,
      workload: undefined,
      actions: [
        ...toActions(requests),
        { kind: 'crash', at: 100, hosts: only(4) },
        { kind: 'restart', at: 900, hosts: only(4), disk: { kind: 'kept' } },
      ],
      heal: 5_000,
      convergeTicks: 1_500,
      claims: holds('no-resurrection'),
    });
  },
};

/** Host 3 gets back its disk from when the keys existed and it had hints. Their deletions are purged, and a node has joined. */
export const OLD_COPY_AFTER_PURGE: Hunt = {
  name: 'old copy after a purge',
  build: (seed) => {
    const requests = listKeys('job', 80).flatMap((key, index) => [
      { at: 600 + 2 * index, by: 1, operation: { kind: 'put', key, value: 'job' } as const },
      { at: 1_500 + 2 * index, by: 1, operation: { kind: 'delete', key } as const },
    ]);
    return buildScenario(seed, {
      title: 'An old copy of a disk brings back nothing that was purged early',
      hosts: 5,
      starts: { 5: 3_500 },
      join: true,
      settings: {
        evictAfterTicks: ticks(0),
        maxMemoryBytes: 17_000,
        minTombstoneTicks: ticks(500),
        antiEntropyIntervalTicks: ticks(40),
        bootLikeServer: true,
      },
      latency: LATENCY,
      workload: undefined,
      actions: [
        ...toActions(requests),
        { kind: 'crash', at: 100, hosts: only(4) },
        { kind: 'restart', at: 900, hosts: only(4), disk: { kind: 'kept' } },
        { kind: 'crash', at: 4_500, hosts: only(3) },
        { kind: 'restart', at: 4_500, hosts: only(3), disk: { kind: 'older', ticks: 3_650 } },
      ],
      heal: 4_600,
      convergeTicks: 1_500,
      claims: holds('no-resurrection'),
    });
  },
};
