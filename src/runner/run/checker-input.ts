import type { Scenario } from '../../scenario/scenario.ts';
import type { StoreTrace } from '../../store/checks/store-trace.ts';
import type { ClientHistory } from './client-history.ts';

/** The argument of every function in `CHECKER_FUNCTIONS`: a finished run, and the expected result. */
export interface CheckerInput {
  readonly scenario: Scenario;
  readonly trace: StoreTrace;
  readonly clients: ClientHistory;
  /** `holds`, `broken`, or a checker-specific value such as a consistency model or a limit. */
  readonly wanted: string;
}
