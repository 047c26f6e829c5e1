import type { TraceIndex } from '../check/trace/trace-index.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { ClientHistory } from './client-history.ts';

/** A finished run and one of its expectations: the input of a checker. */
export interface CheckerInput {
  readonly scenario: Scenario;
  readonly trace: TraceIndex;
  readonly clients: ClientHistory;
  /** The expectation: `holds`, `broken`, or for some checkers a model or limit. */
  readonly wanted: string;
}
