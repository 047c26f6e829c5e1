import type { PointsTable } from '../../../check/points-table.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { RunFacts } from '../../run/simulate.ts';
import type { Verdict } from '../../run/verdict.ts';
import type { EventLog } from './event-log.ts';

/** The result of a run, and what the player shows of its scenario. Reports store it as JSON. */
export interface RunOutcome {
  readonly title: string;
  /** The scenario's own description of its purpose. */
  readonly why: string;
  /** Where the scenario comes from, such as a paper. May be empty. */
  readonly source: string;
  readonly seed: number;
  readonly digest: string;
  /** Total numbers of events and of sent messages. */
  readonly events: number;
  readonly messages: number;
  readonly endTick: number;
  /** The number of hosts. */
  readonly hosts: number;
  readonly verdict: Verdict;
  readonly remarks: readonly string[];
  /** The points, if the scenario is graded (as classic testcases are). */
  readonly points: PointsTable | undefined;
  readonly rows: readonly VerdictRow[];
  /** Only a simulated run of the built-in store has facts. */
  readonly facts?: RunFacts | undefined;
}

/** The verdict of one checker. */
export type VerdictRow = Omit<JudgedRow, 'witness'> & {
  /** The violation in one sentence, or '' if there is none. */
  readonly why: string;
};

/** An event that changes how the player draws hosts and links, such as a crash or a partition. */
export interface WorldEvent {
  /** The event's index in the trace. */
  readonly at: number;
  readonly event: RareEvent;
}

/** The settings that the player needs to compute the hash ring. */
export interface RingPlan {
  readonly replicas: number;
  readonly quorum: number;
  readonly tokensPerNode: number;
  /** Whether nodes agree on the ring by consensus, instead of each deriving it from its own members. */
  readonly isAgreed: boolean;
  /** Each host's zone and weight, packed into one number (see `store/node/core/membership/seat.ts`). */
  readonly seats: readonly number[];
}

/** A client operation, drawn as a bar on the player's timeline. */
export interface OperationBar {
  /** The trace index of the request. */
  readonly requestEvent: number;
  /** The trace index of the reply or timeout, or -1 if the operation never ended. */
  readonly endEvent: number;
  /** The tick of the request. */
  readonly from: number;
  /** The tick of the reply or timeout, or `Infinity` if the operation never ended. */
  readonly to: number;
  /** The request ID. In a fork, the same operation may have another one. */
  readonly request: number;
  /** Set if a user has added the request in a fork. */
  readonly isAdded?: true;
  /** Undefined for a request that the scenario scripts. */
  readonly client?: number | undefined;
  readonly key: string | undefined;
  /** The operation, such as `read k`. */
  readonly text: string;
  /** How it ends, as the predicate of a sentence: `finds no such key`. */
  readonly result: string;
  /**
   * `refused` is a definite rejection, such as a failed condition. `failed` means unavailable, timed out or
   * unknown. `open` means still pending at the end of the run.
   */
  readonly end: 'ok' | 'refused' | 'failed' | 'open';
}

/** A period in which nodes send records to their new replicas, from the tick `from` to before `to`. */
export interface StabilizationBar {
  /** The trace index of the first transfer. */
  readonly eventIndex: number;
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

/** Everything that the player, the run viewer in the browser, needs to animate one run. */
export interface Playback {
  readonly outcome: RunOutcome;
  readonly log: EventLog;
  /** Host and link faults, signals, and ring changes, in trace order. */
  readonly worldEvents: readonly WorldEvent[];
  readonly ring: RingPlan;
  /** The user-facing host names, in host order. */
  readonly names: readonly string[];
  /** The keys that clients accessed, sorted by code unit. */
  readonly keys: readonly string[];
  /** The client operations, in request order. */
  readonly operations: readonly OperationBar[];
  readonly stabilizations: readonly StabilizationBar[];
  /** Whether the hosts run the built-in store or an own node. */
  readonly runsStore: boolean;
  /** The name of an own node's file or folder. It may use any hash, so only it can name the replicas of a key. */
  readonly ownNode?: string;
  /** Set for a solution of the course that runs only its membership protocol. */
  readonly refusesRequests?: true;
  /** The kinds of an own node's messages, each with its code in `log.message`. */
  readonly messageKinds?: readonly (readonly [name: string, code: number])[];
  /** Whether the keys are checked as registers, which cannot be created, updated or deleted. */
  readonly hasRegisters: boolean;
}

/** Returns a node's user-facing name: the custom name of its host if there is one, otherwise `n<id>`. */
export function getNodeName({ names }: Pick<Playback, 'names'>, id: number): string {
  const host = names.length === 0 ? id : hostNumber(id, names.length);
  const name = names[host - 1] ?? `n${host}`;
  // A host that lost its disk runs a node with a new ID. A default name shows that ID.
  return name === `n${host}` ? `n${id}` : name;
}
