/** The plan of the simulated clients: how many there are, what they request, and how fast. */
import type { Level } from '../core/operation.ts';
import type { Selection } from '../core/watch/watch-event.ts';
import type { Ratio } from '../lib/ratio.ts';

/** How simulated clients choose keys and operations. */
type WorkloadKind =
  /** Reads and writes of unique values, which linearizability checkers can judge best. */
  | 'registers'
  /** Create, read, update and delete. */
  | 'crud'
  /** Registers, nearly all on one key. */
  | 'hot-key'
  /** Registers, with keys chosen by Zipf's law. */
  | 'zipf'
  /** Registers, one key after the other: each client goes through all of them, from a position of its own. */
  | 'sequential'
  /** Registers, alternating: eight keys by Zipf's law, eight in sequence. */
  | 'mixed'
  /** Keys that are created and deleted again and again. */
  | 'churn'
  /** Registers with compare-and-swap of the value that the client saw last. */
  | 'cas'
  /** Numbers: a client reads one, and increments it if it has not changed. */
  | 'counters';

/** Clients that only watch. */
export interface WatchPlan {
  readonly watchers: number;
  readonly selection: Selection;
  /** Number of events that a watcher accepts before it has processed any. */
  readonly room: number;
  /** Time that a watcher needs for each event. */
  readonly thinkTicks: number;
}

export interface WorkloadPlan {
  readonly kind: WorkloadKind;
  readonly clients: number;
  readonly keys: number;
  /** Number of operations of all clients together. */
  readonly operations: number;
  /** Share of reads among the operations of `registers`, `hot-key`, `zipf`, `sequential` and `mixed`. */
  readonly reads: Ratio;
  /** Number of keys in one request, each an operation of its own; 1 by default. */
  readonly batch?: number;
  /** Share of requests that list keys; none by default. */
  readonly lists?: Ratio;
  readonly startTick: number;
  /**
   * `closed`: a client waits for its reply, then pauses. `open`: it sends a request every `everyTicks`, without
   * waiting.
   */
  readonly loop:
    | { readonly kind: 'closed'; readonly thinkTicks: number }
    | { readonly kind: 'open'; readonly everyTicks: number };
  /** Time after which a client gives up; the result of a write is then unknown to it. */
  readonly timeoutTicks: number;
  /** How often a client retries after a definite failure. Writes with an unknown result are never repeated. */
  readonly retries: number;
  /**
   * `any`: a random running node each time. `one`: client i always uses host i mod N. `owner`: all operations
   * on a key go through one host.
   */
  readonly coordinator: 'any' | 'one' | 'owner';
  /** Each key is written by one client only; the others only read it. */
  readonly singleWriter: boolean;
  /** Consistency level of the clients; by default that of the nodes' settings. */
  readonly level?: Level;
  /** Level of conditional writes, as clients over HTTP use it; by default `level`. */
  readonly conditions?: Level;
  /** Clients that only watch; undefined if there are none. */
  readonly watch?: WatchPlan;
  /** Time to live of half of all written values; none by default. */
  readonly ttl?: number;
}
