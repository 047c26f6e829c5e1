/**
 * The names and types of the client workloads of Maelstrom, Jepsen's workbench for distributed systems. A
 * "call" is a client's request to a Maelstrom program, as opposed to a request to the built-in store.
 */
import type { Dice } from '../../base/lib/random.ts';
import type { CallBody } from '../../sim/workloads/workload.ts';

/** Source: doc/workloads.md in jepsen-io/maelstrom. */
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

export type WorkloadName = (typeof WORKLOAD_NAMES)[number];

/** The parameters from which a workload generates its calls. */
export interface WorkloadParameters {
  /** The node names, from n0 up. */
  readonly nodes: readonly string[];
  readonly clientCount: number;
  readonly topology: TopologyName;
  /** How many keys transactions use at a time. */
  readonly keyCount: number;
  readonly maxTxnLength: number;
  readonly maxWritesPerKey: number;
}

/** The topologies that the `broadcast` workload can suggest to nodes. */
export const TOPOLOGIES = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;

export type TopologyName = (typeof TOPOLOGIES)[number];

/** Generates the calls of one workload. */
export interface CallWorkload {
  /** Creates the call that each node receives before any other. */
  readonly createSetupCall?: (plan: WorkloadParameters) => CallBody;
  /** Returns a stateful function for one run, which generates the next call from a seeded random source. */
  readonly createGenerator: (plan: WorkloadParameters) => (dice: Dice) => CallBody;
  /** Calls that each client makes last, after all faults have ended and the nodes have had time to converge. */
  readonly finalCalls?: readonly CallBody[];
}
