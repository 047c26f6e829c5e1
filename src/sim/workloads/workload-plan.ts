import type { Ratio } from '../../base/lib/ratio.ts';
import type { Level } from '../../base/model/operation.ts';
import type { Selection } from '../../base/model/watch-event.ts';
import type { Act } from '../acts/act.ts';
import { bank } from './bank.ts';
import { listAppend } from './list-append.ts';
import { locks } from './locks.ts';
import { queue } from './queue.ts';
import { set } from './set.ts';
import { KEY_WORKLOADS } from './single-keys.ts';
import type { AtomicWorkload, Workload, WorkloadSettings, WriteKind } from './workload.ts';

/** All kinds of workload, by their names in scenario files. */
export const WORKLOADS = {
  ...KEY_WORKLOADS,
  'list-append': listAppend,
  bank,
  locks,
  set,
  queue,
} satisfies Record<string, Workload>;

export type WorkloadKind = keyof typeof WORKLOADS;
export const WORKLOAD_KINDS = Object.keys(WORKLOADS) as readonly WorkloadKind[];

/** Returns undefined unless the kind makes calls. */
export function findAtomicWorkload(kind: WorkloadKind | undefined): AtomicWorkload | undefined {
  const workload = kind && WORKLOADS[kind];
  return workload && 'play' in workload ? workload : undefined;
}

export function isAtomicKind(kind: WorkloadKind | undefined): boolean {
  return findAtomicWorkload(kind) !== undefined;
}

/** Returns the operations by which the kind writes keys. The built-in store does calls by compare-and-set. */
export function listWrites(kind: WorkloadKind | undefined): readonly WriteKind[] {
  if (kind === undefined) return [];
  const workload = WORKLOADS[kind];
  return 'writes' in workload ? workload.writes : ['cas'];
}

/** Clients that subscribe to changes and send no other requests. */
export interface WatchPlan {
  /** The number of watchers. */
  readonly watcherCount: number;
  /** The key, or the prefix of the keys, to watch. */
  readonly selection: Selection;
  /** How many unprocessed events a watcher can buffer. */
  readonly bufferSize: number;
  /** How long a watcher takes to process an event. */
  readonly thinkTicks: number;
  /** If set, a watcher alternates between watching and being disconnected, each for this long. */
  readonly reconnectTicks?: number;
}

/**
 * Describes the simulated clients of a scenario: how many there are, what they request, and how fast. Most
 * names are those of the file's `workload` section.
 */
export interface WorkloadPlan extends WorkloadSettings {
  readonly kind: WorkloadKind;
  /** The total number of operations across all clients. */
  readonly operations: number;
  /** Whether every key is read at every host after the planned end, provided that the faults have ended. */
  readonly finalReads?: boolean;
  /** Keys per request, each counted as one operation. Defaults to 1. */
  readonly batch?: number;
  /** The fraction of requests that list keys. Defaults to none. */
  readonly lists?: Ratio;
  /** The fraction of requests that repeat an acknowledged write under its idempotency key. Defaults to none. */
  readonly repeats?: Ratio;
  readonly startTick: number;
  /**
   * `closed`: a client waits for each reply, then pauses for `thinkTicks`. `open`: a client's requests are
   * due every `everyTicks`, however long the replies take.
   */
  readonly loop:
    | { readonly kind: 'closed'; readonly thinkTicks: number }
    | { readonly kind: 'open'; readonly everyTicks: number };
  /**
   * Which node a client contacts. `any`: a random live node each time. `one`: client i always uses host i mod
   * N. `owner`: all operations on a key go through the same host.
   */
  readonly coordinator: 'any' | 'one' | 'owner' | 'running';
  /** Each key is written by one client only; the others only read it. */
  readonly singleWriter: boolean;
  /** The clients' consistency level. Defaults to the one in the nodes' settings. */
  readonly level?: Level;
  /** The consistency level of conditional writes. Defaults to `level`. */
  readonly conditions?: Level;
  readonly watch?: WatchPlan;
  /** Whether clients also write keys that they delete a few turns later. */
  readonly deletes?: boolean;
  /** The length to which values are padded. */
  readonly valueSize?: number;
  /** Absent if the store's own client makes the connections. */
  readonly connections?: 'kept' | 'new';
  readonly sample?: number;
  /** How many keys are written during the set-up. */
  readonly preload?: number;
  /** The services that it goes to. Set if, and only if, the scenario has services. */
  readonly target?: readonly string[];
}

export const MAX_OPERATIONS = 10_000_000;
/** The requests that a search aims at a cluster have IDs that no workload reaches. */
export const FIRST_PROBE_ID = 10 * MAX_OPERATIONS;
export const FIRST_BURST_ID = 2 * FIRST_PROBE_ID;

/** Returns the first request ID above those of the scripted requests, among which shrinking leaves gaps. */
export function findFirstFreeRequestId(acts: readonly Act[]): number {
  return acts.reduce(
    (id, act) =>
      act.kind === 'request' && act.request < FIRST_PROBE_ID ? Math.max(id, act.request + 1) : id,
    0,
  );
}

/** Returns the least time between two requests of a client. */
export function getRequestInterval({ loop }: WorkloadPlan): number {
  return Math.max(1, loop.kind === 'open' ? loop.everyTicks : loop.thinkTicks);
}

/** Gives a workload so many operations that it lasts until this tick. */
export function extendLoad(plan: WorkloadPlan, tick: number): WorkloadPlan {
  const operations = plan.clients * (plan.batch ?? 1) * Math.ceil(tick / getRequestInterval(plan));
  return { ...plan, operations: Math.min(MAX_OPERATIONS, operations) };
}

export const DELETED_KEY = /^k\d+d$/;

/** Such a key is written once and deleted once, so that a deletion hides no lost write of another key. */
export function isDeletedKey(plan: WorkloadPlan | undefined, key: string): boolean {
  return plan?.deletes === true && DELETED_KEY.test(key);
}

/** Returns the value of `sample` that suits a cluster, or undefined if reads at all its hosts are cheap. */
export function suggestSample(hostCount: number): number | undefined {
  return hostCount > 7 ? 4 : undefined;
}

/** The default of `once` in a scenario that looks for lost writes. */
export const ONCE_SHARE: Ratio = { numerator: 2, denominator: 3 };
