/** The workloads of Maelstrom by name, and the interface by which each generates the requests of clients. */
import type { Json } from '../../lib/json.ts';
import type { Dice } from '../../lib/random.ts';

/** The workloads of Maelstrom. Source: doc/workloads.md of jepsen-io/maelstrom. */
export const WORKLOAD_NAMES = [
  'echo',
  'unique-ids',
  'broadcast',
  'g-set',
  'g-counter',
  'pn-counter',
  'lin-kv',
  'kafka',
  'txn-list-append',
  'txn-rw-register',
] as const;

export type MaelstromWorkload = (typeof WORKLOAD_NAMES)[number];

/** The body of a request, without the number of the message. */
export type CallBody = { readonly type: string } & { readonly [name: string]: Json };

/** Parameters of the requests of a workload. */
export interface CallPlan {
  /** Names of the nodes, in order. */
  readonly nodes: readonly string[];
  readonly clients: number;
  readonly topology: TopologyName;
  /** Number of keys of transactions. */
  readonly keyCount: number;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
}

/** Topologies that `broadcast` suggests to nodes. */
export const TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;

export type TopologyName = (typeof TOPOLOGIES)[number];

/** One workload of Maelstrom: the requests of its clients. */
export interface CallWorkload {
  /** Creates the request that each node gets before all others. */
  readonly createSetupCall?: (plan: CallPlan) => CallBody;
  /** Starts a run. @returns a function that generates the requests one by one */
  readonly createGenerator: (plan: CallPlan) => (dice: Dice) => CallBody;
  /** The final reads of each client, after all faults have ended and nodes had time to converge. */
  readonly finalCalls?: readonly CallBody[];
}
