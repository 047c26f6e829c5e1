import type { Ratio } from '../../base/lib/ratio.ts';
import type { Level } from '../../base/model/operation.ts';
import type { Selection } from '../../base/model/watch-event.ts';

/** How simulated clients choose keys and operations. */
type WorkloadKind =
  /** Reads and writes of unique values, which are the easiest to check for linearizability. */
  | 'registers'
  /** Create, read, update and delete. */
  | 'crud'
  /** Like `registers`, with nearly all operations on one key. */
  | 'hot-key'
  /** Like `registers`, with Zipf-distributed keys. */
  | 'zipf'
  /** Like `registers`, with each client scanning the keys in order from its own starting point. */
  | 'sequential'
  /** Like `registers`, alternating between eight Zipf-distributed keys and eight sequential ones. */
  | 'mixed'
  /** Keys are repeatedly created and deleted. */
  | 'churn'
  /** Like `registers`, with compare-and-set against the value that the client last saw. */
  | 'cas'
  /** A client reads a number and increments it with compare-and-set. */
  | 'counters'
  | AtomicWorkloadKind;

/** The workloads that make calls, such as transactions, and not operations on keys, each with the checker that reads its calls. */
export const ATOMIC_CHECKERS = {
  'list-append': 'txn-list-append',
  bank: 'bank',
  locks: 'fenced-lock',
  set: 'set',
  queue: 'queue',
} as const;

export type AtomicWorkloadKind = keyof typeof ATOMIC_CHECKERS;
export type AtomicWorkloadPlan = WorkloadPlan & { readonly kind: AtomicWorkloadKind };

export function isAtomicKind(kind: string | undefined): kind is AtomicWorkloadKind {
  return kind !== undefined && Object.hasOwn(ATOMIC_CHECKERS, kind);
}

export function isAtomicWorkload(plan: WorkloadPlan | undefined): plan is AtomicWorkloadPlan {
  return isAtomicKind(plan?.kind);
}

/** What each account of the workload `bank` holds at the start. */
export const INITIAL_BALANCE = 10;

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
export interface WorkloadPlan {
  readonly kind: WorkloadKind;
  /** The number of clients. */
  readonly clients: number;
  /** The number of keys, which are named k0, k1, … */
  readonly keys: number;
  /** The total number of operations across all clients. */
  readonly operations: number;
  /** The fraction of reads, for the kinds `registers`, `hot-key`, `zipf`, `sequential` and `mixed`. */
  readonly reads: Ratio;
  /** The fraction of writes that go to a new key, so that no later write hides their loss. Defaults to none. */
  readonly once?: Ratio;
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
  /** How long a client waits for a reply. A write that times out has an unknown outcome. */
  readonly timeoutTicks: number;
  /** How many times a client retries after a definite failure. Writes with an unknown outcome are never retried. */
  readonly retries: number;
  /**
   * Which node a client contacts. `any`: a random live node each time. `one`: client i always uses host i mod
   * N. `owner`: all operations on a key go through the same host.
   */
  readonly coordinator: 'any' | 'one' | 'owner';
  /** Each key is written by one client only; the others only read it. */
  readonly singleWriter: boolean;
  /** The clients' consistency level. Defaults to the one in the nodes' settings. */
  readonly level?: Level;
  /** The consistency level of conditional writes. Defaults to `level`. */
  readonly conditions?: Level;
  readonly watch?: WatchPlan;
  /** If set, half of all writes carry this time to live, in ticks. */
  readonly ttl?: number;
  /** The services that it goes to. Set if, and only if, the scenario has services. */
  readonly target?: readonly string[];
}

/** Returns the keys that all clients use throughout the run. */
export function listSharedKeys({ keys }: WorkloadPlan): readonly string[] {
  return Array.from({ length: keys }, (_, index) => `k${index}`);
}

/** A lease lasts half of the clients' timeout, unless the workload has a `ttl`. */
export function getLeaseTicks({ ttl, timeoutTicks }: WorkloadPlan): number {
  return ttl ?? Math.ceil(timeoutTicks / 2);
}

export const MAX_OPERATIONS = 10_000_000;
/** The requests that a search aims at a cluster have IDs that no workload reaches. */
export const FIRST_PROBE_ID = 10 * MAX_OPERATIONS;

/** Returns the least time between two requests of a client. */
export function getRequestInterval({ loop }: WorkloadPlan): number {
  return Math.max(1, loop.kind === 'open' ? loop.everyTicks : loop.thinkTicks);
}

/** Gives a workload so many operations that it lasts until this tick. */
export function extendLoad(plan: WorkloadPlan, tick: number): WorkloadPlan {
  const operations = plan.clients * (plan.batch ?? 1) * Math.ceil(tick / getRequestInterval(plan));
  return { ...plan, operations: Math.min(MAX_OPERATIONS, operations) };
}
