/** What `orrery race` reports. All of it is plain data, and its texts are the application's own. */

import type { TraceEvent } from '../../sim/trace/event.ts';
import type { RaceSchedule } from '../plan/race-schedule.ts';
import type { RunTraffic } from '../services/explain/traffic/run-traffic.ts';
import type { Difference } from './check/differences.ts';

/** A request of the flow beside another one, or beside a copy of itself. */
export interface PairPlan {
  readonly kind: 'pair';
  /** Positions in the flow. The trial starts from the state before `held`. */
  readonly held: number;
  readonly beside: number;
  /** The text field in which the second request differs from the recorded one. */
  readonly field?: string;
  /** How often `held` is sent before the race. */
  readonly repeats?: number;
  /** The number of a host that gets a copy, which serves the second request. */
  readonly copiedHost?: number;
}

/** A request of the flow whose process is killed between its writes, or whose response is lost. */
export interface CutPlan {
  readonly kind: 'cut';
  readonly held: number;
}

/** One run: `point` is the statement whose reply is held, or after which the process is killed. */
export type TrialPlan = (PairPlan | CutPlan) & { readonly point: number | undefined };

/** How much of a statement and of its result a terminal shows. */
export const MAX_STATEMENT_LENGTH = 90;
export const MAX_RESULT_LENGTH = 50;

export interface RaceStatement {
  /** `A` and `B` are the requests. Otherwise it is the name of a host, or `?` if the request is not known. */
  readonly by: string;
  readonly text: string;
  readonly result: string;
  /** Such as `wallet.js:13`. */
  readonly source?: string;
  /** Marks the write that does the harm, and the read that it relied on. */
  readonly part?: 'read' | 'write';
}

export interface RaceOutcome {
  readonly label: string;
  readonly statuses: readonly (number | null)[];
  /** The positions in `statuses` of the responses that count as refusals although their status is no error. */
  readonly refused?: readonly number[];
}

export interface RaceFinding {
  /** Names the cause by route and table, as in `race POST /withdraw wallets`. It survives unrelated changes. */
  readonly key: string;
  readonly kind: 'race' | 'crash' | 'retry' | 'leak' | 'order';
  /** A mild finding leaves the lasting data right, and does not fail the run. */
  readonly isMild: boolean;
  /** The name of the rule that makes it mild. */
  readonly rule?: string;
  readonly title: string;
  /** One line on what goes wrong. */
  readonly effect: string;
  /** The routes of the held request, and of the one beside it. */
  readonly routes: readonly string[];
  /** The route in the key, if the application declares more parameters than the first of `routes` shows. */
  readonly declaredRoute?: string;
  /** The routes with the procedure or dispatching parameter, as in `POST /graphql#pay`. */
  readonly operations?: readonly string[];
  readonly statements: readonly RaceStatement[];
  /** The outcome of the trial, and then the right ones, in the order of `Difference.right`. */
  readonly outcomes: readonly RaceOutcome[];
  readonly differences: readonly Difference[];
  readonly advice?: string;
  /** Why no statement has a `source`. */
  readonly sourceNote?: string;
  /** Tables or columns that may be mere bookkeeping. With a line `ignore NAME` the outcome would be right. */
  readonly ignorable?: readonly string[];
  /** A summary of `schedule`. */
  readonly trial: TrialPlan;
  /** The run that shows it. */
  readonly schedule?: RaceSchedule;
}

/** What the page of a finding shows of its trial. */
export interface TrialRecord {
  readonly traffic: RunTraffic;
  /** Only the last one. */
  readonly events: readonly TraceEvent[];
  /** All events, also after the page ends. The result of a task leaves them out. */
  readonly trace?: readonly TraceEvent[] | undefined;
  readonly digest: string;
}

export interface RecordedFinding extends RaceFinding {
  /** Less exact keys that accept it too. */
  readonly widerKeys: readonly string[];
  /** Lower is worse. */
  readonly harm: number;
  /** A finding that shares one has the same cause. */
  readonly signatures: readonly string[];
  /** A mild finding may have none. */
  readonly record: TrialRecord | undefined;
}

export type FindingIdentity = Pick<RecordedFinding, 'key' | 'widerKeys' | 'harm' | 'signatures'>;
