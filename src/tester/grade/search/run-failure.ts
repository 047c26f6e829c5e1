/** What the table keeps of a failure in one of its runs. */

import { removeTerminalCodes } from '../../../base/lib/terminal-codes.ts';
import { identifyRow } from '../../../runner/explain/identity/failures.ts';
import type { JudgedRow } from '../../../runner/run/judge.ts';
import type { RunVerdicts } from '../../../runner/run/judge-run.ts';
import { formatChoice, withRowFirst } from '../../../runner/search/accepted/choose-failure.ts';
import { formatKey, type ReleasedKeys } from '../../../runner/search/accepted/failure-key.ts';
import { formatReleasedSweepKey, listPreviousKeys } from '../../../runner/search/accepted/released-keys.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { isAtomicKind } from '../../../sim/workloads/workload-plan.ts';
import type { Observation } from '../../services/explain/observe-run.ts';
import type { Evidence } from '../../services/explain/trail/evidence.ts';
import { type Column, findPromise } from './checks.ts';
import type { Gap } from './gaps.ts';

export interface Diagnosis {
  /** The same for failures that seem to have one cause. */
  readonly id: string;
  readonly summary: string;
  /** For a loss: which host has first lost its copy. For a disagreement: which host lacks which write, and why. */
  readonly decisiveStep?: string | undefined;
  /** The first of `faults` in which a power failure has lost changes. Only `cures` says whether that matters. */
  readonly lostCalls?: string | undefined;
  /** Set for a disagreement about a write that was never acknowledged. */
  readonly isUnacknowledged?: boolean;
  /** Set if a service has not become ready, as when the scenario names a wrong port. */
  readonly isUnready?: boolean;
  /** The faults among the main steps. */
  readonly faults?: readonly string[];
  readonly evidence?: Evidence | undefined;
  /** The lost changes with which a rerun has passed. */
  readonly cures?: readonly string[];
  /** The cause that explains this failure as well, if the store has it: the same after a kill, or a host that does not start. */
  readonly belongsTo?: string | undefined;
  /** For a run with several actions: the cause of each, which explains this failure as well if the store has it. */
  readonly parts?: readonly string[];
  /** The main steps, and the last error between two hosts. */
  readonly steps?: readonly string[];
  readonly errors?: readonly string[];
}

export interface RunFailure {
  readonly checker: string;
  readonly key: string;
  readonly releasedKeys: ReleasedKeys;
  readonly text: string;
  /** How a write was lost, as far as its trail shows. */
  readonly cause?: string | undefined;
  /** Whether the scenario promises what has failed, at least under some faults. */
  readonly breaksPromise: boolean;
  /** The faults and actions that took no effect in its run. */
  readonly unneeded?: readonly Gap[] | undefined;
  /** The functions of the workload, such as `delete`, without which a run could not show it. */
  readonly functions?: readonly string[] | undefined;
  /** Added when the failure is saved. */
  readonly diagnosis?: Diagnosis | undefined;
}

export interface SavedFailure extends RunFailure {
  /** The saved scenario, and the command that explains it. */
  readonly file: string;
  readonly command: string;
  readonly steps: readonly { readonly tick: number; readonly text: string }[];
  /** The run for the page, compressed. */
  readonly timeline: string;
  /** Whether only saved faults have shown it. */
  readonly isRetried?: boolean;
}

export interface RowFailure extends SavedFailure {
  readonly column: Column;
  readonly isAccepted: boolean;
}

export interface RecordedFailure extends RunFailure {
  /** Its scenario has all faults and requests at fixed times. */
  readonly run: Observation;
  /** What `--checker` needs, if the checker has an earlier failure in that run. `run` has this one first. */
  readonly choice?: string | undefined;
}

export function describeFailure(
  stated: Scenario,
  run: Observation & { readonly outcome: RunVerdicts },
  row: JudgedRow,
): RecordedFailure | undefined {
  const { checker, wanted, witness } = row;
  if (witness === undefined) return undefined;
  const { identity } = identifyRow(run.scenario, row, run);
  const isFirst = row === run.outcome.judged.rows.find((first) => first.checker === checker);
  // How far a write had come says little unless a host has lost its memory, and kept its disk.
  const isCauseTelling =
    checker !== 'acknowledged-writes' ||
    (!isAtomicKind(stated.workload?.kind) &&
      run.scenario.acts.some((act) => act.kind === 'restart' && act.disk.kind === 'kept'));
  return {
    checker,
    key: formatKey(identity),
    releasedKeys: [formatReleasedSweepKey(row), ...listPreviousKeys(identity)],
    text: witness.why,
    cause: isCauseTelling
      ? (witness.quote ? [witness.quote] : identity.cause)?.map(removeTerminalCodes).join('; ')
      : undefined,
    breaksPromise: findPromise(stated, checker) === wanted,
    run: { ...run, outcome: withRowFirst(run.outcome, row) },
    choice: isFirst ? undefined : formatChoice(identity),
  };
}

export function findRow({ outcome }: Observation, checker: string): JudgedRow | undefined {
  return outcome instanceof Error ? undefined : outcome.judged.rows.find((row) => row.checker === checker);
}

/** A read that misses a lost write is no second failure, unless only the reads are promised. */
export function withoutConsequences(
  readChecker: string,
  failures: readonly RecordedFailure[],
): readonly RecordedFailure[] {
  const loss = failures.find(({ checker }) => checker === 'acknowledged-writes');
  return failures.filter(
    ({ checker, breaksPromise }) =>
      checker !== readChecker || !loss || (breaksPromise && !loss.breaksPromise),
  );
}
