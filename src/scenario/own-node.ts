/** What a scenario demands of an own node. None of this comes from the settings of the built-in store. */

import { majorityOf } from '../base/lib/numbers.ts';
import { runsBuiltInStore, type Scenario } from './scenario.ts';

/** The time in which a node must reply, or finish its repairs. The classic testcases leave at least 400 ticks. */
export const SETTLE_TICKS = 300;
const REPLICAS = 3;
/** The kind of an impossible state. */
export const UNTOLD_KNOWLEDGE = 'a node knows what no message has told it';

/** Where an explanation of an own node's impossible state begins to look. */
export interface StateClue {
  readonly key?: string;
  readonly member?: number;
  /** The node whose list is wrong about that member. */
  readonly observer?: number;
  /** Absent if only the state at the end is wrong. */
  readonly tick?: number;
}

/** A state that no correct node reaches, and where to look for its cause. */
export interface StateFinding extends StateClue {
  /** A label without keys, nodes or ticks. */
  readonly kind: string;
  readonly why: string;
}

export interface Quorums {
  readonly replicas: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
}

/**
 * Returns the quorums that an own node must use, or undefined if the hosts run something else. Only `--set` changes
 * them. Otherwise a node could lower the demands by its own defaults.
 */
export function findOwnQuorums({ protocol }: Pick<Scenario, 'protocol'>): Quorums | undefined {
  if (protocol?.ownNode === undefined) return undefined;
  const {
    replicas = REPLICAS,
    quorum,
    readQuorum = quorum,
    writeQuorum = quorum,
  } = protocol.ownNode.settings;
  const usual = majorityOf(Math.min(REPLICAS, Number(replicas)));
  return {
    replicas: Number(replicas),
    readQuorum: Number(readQuorum ?? usual),
    writeQuorum: Number(writeQuorum ?? usual),
  };
}

/** Whether the hosts run a solution of the course, without its store since the scenario has no requests. */
export function refusesRequests({ protocol, workload, acts }: Scenario): boolean {
  return protocol?.ownNode?.isSolution === true && !workload && acts.every(({ kind }) => kind !== 'request');
}

/** What the framework of the course can ask of a solution. */
export const SOLUTION_VERBS: readonly string[] = ['create', 'read', 'update', 'delete'];

/** Whether the hosts run a key-value store that observers can look into: the built-in one, or an own node. */
export function runsStore(scenario: Pick<Scenario, 'protocol' | 'hosts'>): boolean {
  return runsBuiltInStore(scenario) || scenario.protocol?.ownNode !== undefined;
}
