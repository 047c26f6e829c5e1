import type { TraceWitness } from '../../check/trace/witness.ts';
import type { CheckerName } from '../../scenario/expectation.ts';

/** One row of the verdict table: a checker's result, and whether the scenario expected it. */
export interface JudgedRow {
  readonly checker: CheckerName;
  /** The expected result: `holds`, `broken`, or a checker-specific value such as a consistency model. */
  readonly wanted: string;
  readonly verdict: 'holds' | 'broken' | 'undecided';
  /** Whether the verdict is the expected one. */
  readonly met: boolean;
  /**
   * Set if the run contained nothing to check. The verdict is then `undecided`, except that it stays `holds` for
   * a checker of every run that the scenario does not name.
   */
  readonly vacuous?: true;
  /** Set if the verdict is `undecided` because it depends on how an unfamiliar response is read. */
  readonly restsOnGuess?: true;
  /** Set if `recovery` is undecided only because these hosts did not respond. */
  readonly silentHosts?: readonly number[];
  /** Summary of the checked events, such as `3 acknowledged writes`. */
  readonly seen: string;
  /** The events that prove the violation. Only set if the verdict is `broken`. */
  readonly witness?: TraceWitness;
}
