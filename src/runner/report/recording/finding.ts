import type { RareEvent } from '../../../sim/trace/event.ts';
import type { StoryLine } from '../../explain/steps/line.ts';

/**
 * A failure as the player lists it: a one-sentence description, and where in the run it happened. Reports
 * store it as JSON, so the names of its fields are fixed.
 */
export interface Finding {
  /** The symptom, such as `A read of k, sent at tick 225, failed at tick 245`. */
  readonly what: string;
  /** The cause, such as `two of its three replicas, n2 and n3, had just crashed`. Empty if unknown. */
  readonly why: string;
  /** The position that the player jumps to, as the number of events up to and including the failure. */
  readonly moment: number;
  /** The tick range from the cause to the end of the failure. */
  readonly from: number;
  readonly to: number;
  /** The key of the operation that failed, if the failure is about one. */
  readonly key: string | undefined;
  /** Set if the failure is the loss of `key`. */
  readonly isLostKey?: true;
  /** The nodes that caused the failure. */
  readonly nodes: readonly number[];
  /** For an own node's wrong list of members: the member, and the node with that list if it is known. */
  readonly markedNodes?: readonly number[];
  /** Which faults the player offers to remove for a rerun. */
  readonly blame: 'nodes' | 'links' | 'all';
  /** The numbers of the acts (scheduled scenario steps) that may have caused the failure. */
  readonly acts: readonly number[];
  /** The index of the violated checker in `JudgedRun.rows`. Undefined for any other failure. */
  readonly row: number | undefined;
  /** The explanation of a failure that is neither a checker's nor an operation's. */
  readonly steps?: readonly StoryLine[];
  /** The events that prove the failure. */
  readonly events: readonly RareEvent[];
}

/** The plain-language summary of a run. */
export interface RunFindings {
  /** Unexpected violations, expected ones, lost keys, then failed operations. Only explaining needs their events. */
  readonly findings: readonly Omit<Finding, 'events'>[];
  /** Why the run has not passed, or else the faults that it survived. It is shown if there are no findings. */
  readonly survival: string;
}
