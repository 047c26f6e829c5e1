import type { PointsTable } from '../../check/points/points-table.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { JudgedRow } from '../judge.ts';
import type { Verdict } from '../verdict.ts';
import type { EventLog } from './event-log.ts';

/** The result of a run, and the properties of its scenario that the player shows. */
export interface RunOutcome {
  readonly title: string;
  readonly why: string;
  readonly source: string;
  readonly seed: number;
  readonly digest: string;
  readonly events: number;
  readonly messages: number;
  readonly endTick: number;
  readonly hosts: number;
  readonly verdict: Verdict;
  readonly remarks: readonly string[];
  /** The points of a classic testcase; undefined for any other. */
  readonly points: PointsTable | undefined;
  readonly rows: readonly VerdictRow[];
}

/** The verdict of one checker. */
export type VerdictRow = Omit<JudgedRow, 'witness'> & {
  /** The violation in one sentence; '' if there is none. */
  readonly why: string;
};

/** A rare event that changes how the player draws hosts and links. */
export interface WorldEvent {
  /** The index of the event among all events of the run. */
  readonly at: number;
  readonly event: RareEvent;
}

/** The settings from which the player computes the ring. */
export interface RingPlan {
  readonly replicas: number;
  readonly quorum: number;
  readonly tokensPerNode: number;
  /** Whether the owners agree on the ring, in epochs. Otherwise each node computes it from its own members. */
  readonly isAgreed: boolean;
  /** The seat of each host: its zone and weight. */
  readonly seats: readonly number[];
}

/** An operation of a client, from its request to its end. */
export interface OperationBar {
  /** The index of its first event. */
  readonly requestEvent: number;
  /** The index of its last event; `NONE` if it did not end. */
  readonly endEvent: number;
  /** The tick of the request. */
  readonly from: number;
  /** The tick of the end; infinity if there is none. */
  readonly to: number;
  /** The number of the request, which is the same in every fork of the run. */
  readonly request: number;
  readonly key: string | undefined;
  /** The operation, such as `read k`. */
  readonly text: string;
  readonly result: string;
  /** `refused`: a definite result, since a condition did not hold. `open`: the run ended before the operation. */
  readonly end: 'ok' | 'refused' | 'failed' | 'open';
}

/** The data that the player shows of one run, simulated or recorded. */
export interface Playback {
  readonly outcome: RunOutcome;
  readonly log: EventLog;
  /** Events of hosts and links, and new epochs of the ring, in order. */
  readonly worldEvents: readonly WorldEvent[];
  readonly ring: RingPlan;
  /** The names of the hosts for users, in order. */
  readonly names: readonly string[];
  /** Keys that clients asked for, in code-unit order. */
  readonly keys: readonly string[];
  /** The operations of clients, in order of their requests. */
  readonly operations: readonly OperationBar[];
}

/** The name of a node for users: that of its host, or `n` with its identity if the host has no other name. */
export function getNodeName({ names }: Pick<Playback, 'names'>, id: number): string {
  const host = names.length === 0 ? id : hostNumber(id, names.length);
  const name = names[host - 1] ?? `n${host}`;
  return name === `n${host}` ? `n${id}` : name;
}
