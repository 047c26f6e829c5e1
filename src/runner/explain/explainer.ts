/** What a system may add to the explanation of its failures. Without it, a failure is told from the trace alone. */

import type { TraceWitness } from '../../check/trace/witness.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { PlacedDiskEvent } from '../../sim/trace/disk-event.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { PlacedSocketEvent } from '../../sim/trace/socket-event.ts';
import type { FailureIdentity } from '../run/failure-identity.ts';
import type { Played } from '../run/improviser.ts';
import type { JudgedRow } from '../run/judge.ts';
import type { RunRecord } from '../run/judge-run.ts';
import type { StoryLine } from './steps/line.ts';

/** What was seen of a run. */
export interface WatchedRun {
  readonly scenario: Scenario;
  /** In order. Other modules refer to an event by its index in this array. */
  readonly events: readonly TraceEvent[];
  /** What programs did with their sockets, and what happened to their files. */
  readonly sockets?: readonly PlacedSocketEvent[] | undefined;
  readonly disks?: readonly PlacedDiskEvent[] | undefined;
}

/** How a failure came about. */
export interface Steps {
  /** The settings and faults that mattered. */
  readonly conditions: readonly string[];
  /** The steps, in trace order. */
  readonly lines: readonly StoryLine[];
  /** The tick range that the story covers. */
  readonly from: number;
  readonly to: number;
  /** The indexes of the events that the story is based on. */
  readonly slice: readonly number[];
}

/** A thread of a host was held up at this place of its code. */
export interface Stall {
  readonly tick: number;
  readonly host: number;
  readonly ms: number;
  readonly place: string;
}

export interface Explainer {
  /** Plays a run, and keeps all that `tell` needs. */
  observe(scenario: Scenario, keeps?: (event: TraceEvent) => boolean): WatchedRun & RunRecord;
  /** Returns undefined if the trace tells this failure best. */
  tell(run: WatchedRun, row: JudgedRow, witness: TraceWitness): Steps | undefined;
  /** For the library's messages: the plain text of what `tell` has returned, unless its steps are the best form. */
  formatColumns(steps: Steps): readonly string[] | undefined;
  /** For the same: plays a run, and formats what came before its error, or else before that of its test. */
  formatLeadUp(scenario: Scenario, testError?: string): readonly string[];
  /** Whether the failures of this checker differ by a cause that only `follow` shows. */
  needsTrail(scenario: Scenario, checker: string | undefined): boolean;
  /** Plays a run, and keeps only what `findCause` needs. */
  follow(scenario: Scenario, onPlayed?: (played: Played) => void): WatchedRun & RunRecord;
  findCause(
    run: WatchedRun,
    witness: TraceWitness,
  ): Pick<FailureIdentity, 'service' | 'cause' | 'releasedCause'>;
  /**
   * Plays a run, and returns its stalls, beginning with those nearest to the evidence, or else to its end.
   * Their ticks count as those of acts do.
   */
  rankStalls(scenario: Scenario, evidence: readonly TraceEvent[] | undefined): readonly Stall[];
}
