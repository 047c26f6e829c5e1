import type { RareEvent } from '../../trace/event.ts';
import type { Verdict } from '../verdict.ts';

/** The proof that a run violates what a checker demands. */
export interface TraceWitness {
  /**
   * The kind of violation in a few words, without ticks, keys and nodes: the same for runs that fail in the same
   * way.
   */
  readonly kind: string;
  /** One sentence. */
  readonly why: string;
  /** The few events that prove it, in order. */
  readonly events: readonly RareEvent[];
}

/** The verdict of one checker on one run. */
export interface Judgement {
  readonly verdict: Verdict<TraceWitness>;
  /** Summary of the checked events, such as `3 acknowledged writes`. */
  readonly seen: string;
}
