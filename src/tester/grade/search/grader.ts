/** What a grading needs from its caller and its workers. */

import type { Budget } from '../../../base/os/budget.ts';
import type { AcceptedKeys } from '../../../runner/search/accepted/accepted-keys.ts';
import type { Expectation } from '../../../scenario/expectation.ts';
import type { Trial } from '../../explore/search/trial.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import type { Timers } from '../../services/baseline/find-timers.ts';
import type { Symptom } from '../../services/reruns/cut-run.ts';
import type { EarlierCause } from './earlier-cause.ts';
import type { AimedResult, RunGrade } from './graded-run.ts';
import type { PlannedRun } from './planned-run.ts';
import type { FailureMark, Row } from './row.ts';
import type { SavedFailure } from './run-failure.ts';

/** A run of a row. `trial` takes the place of its rounds. */
export interface RowTask {
  readonly name: string;
  readonly seed: number;
  readonly choice: RoundChoice | undefined;
  readonly trial?: Trial | undefined;
  /** Such a run must not overwrite a finding of the table. */
  readonly isRetry?: boolean;
  /** Whether the scenario promises its faults. */
  readonly isPromised?: boolean;
  /** Set if its faults are those of a cut run: the file with the whole run. */
  readonly wholeFile?: string | undefined;
  /** These need not be saved again. */
  readonly known: readonly FailureMark[];
}

export interface RowResult {
  readonly grade: RunGrade;
  readonly failures: readonly SavedFailure[];
  /** Set if it has broken a promise, and a shorter run may do so too. */
  readonly cutTask?: CutTask | undefined;
}

/** All that a worker needs to cut a finding that another one may have made. */
export interface CutTask {
  readonly file: string;
  /** It repeats the whole run. */
  readonly row: RowTask;
  readonly suspectTick: number;
  /** The failures in that file. */
  readonly failures: readonly (Symptom & { readonly key: string; readonly causeId: string })[];
  readonly mayHaveCure: boolean;
}

/** Does one task at a time. */
export interface Grader {
  runRow(task: RowTask): Promise<RowResult>;
  /** Returns the failures of the shorter run, which then takes the place of the whole one. */
  cutFinding(task: CutTask): Promise<readonly SavedFailure[]>;
  findTimers(seed: number): Promise<Timers>;
  /** Whether `--fail-fast` has stopped it amid a run. */
  readonly isClosed?: boolean;
  runTrial(trial: Trial, choice: RoundChoice, expectations: readonly Expectation[]): Promise<AimedResult>;
}

export interface GradingOptions {
  readonly graders: readonly Grader[];
  readonly firstSeed: number;
  /** How many runs each row gets at least. By default, the budget decides. */
  readonly seedCount: number | undefined;
  /** The words of `--rows`. By default, all rows run, and then mixed and aimed faults. */
  readonly rowNames?: readonly string[] | undefined;
  readonly budget: Budget;
  /** Whether even the rows that nobody has promised get their first run when the time is over. */
  readonly fillsTable: boolean;
  readonly signal: AbortSignal | undefined;
  /** Unlike `signal`, this does not abort at `--fail-fast`, and so lets the finding be cut. */
  readonly interruption?: AbortSignal | undefined;
  readonly accepted: AcceptedKeys;
  readonly earlier: readonly EarlierCause[];
  readonly onBegin?: ((row: Row, work: PlannedRun['kind'] | 'idle' | 'cut') => void) | undefined;
  readonly onRun: (row: Row) => void;
  readonly onPromisedDone?: (() => void) | undefined;
  /** Called before the further runs of so many earlier causes that only mixed faults have shown. */
  readonly onMixedSearch?: ((causeCount: number) => void) | undefined;
}
