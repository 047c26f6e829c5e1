/** Looks for the causes that an earlier grading has found. These runs are in no row, so they do not change the table. */

import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { hasShortKey } from '../accepted/failure-key.ts';
import { type NearFinding, planNearTrial } from '../explore/near.ts';
import { findColumn } from './checks.ts';
import type { Grader, GradingOptions, RowTask } from './grade-store.ts';
import { findDiskGap, PRECONDITIONS, type RowFailure } from './row.ts';
import type { Diagnosis, RunFailure } from './run-failure.ts';
import { listSituations, planRun } from './situations.ts';

/** The fields of a failure in `grade.json` that a retry needs. One of 0.6.0 has no diagnosis. */
export interface EarlierFailure extends Readonly<Record<'situation' | 'checker' | 'key' | 'file', string>> {
  readonly promised: boolean;
  readonly diagnosis?: Diagnosis | undefined;
}

/** The search for one earlier cause. */
export interface Retry {
  readonly earlier: readonly EarlierFailure[];
  /** All failures of its runs, whatever their causes. */
  readonly found: { readonly failure: RowFailure; readonly title: string; readonly isPromised: boolean }[];
  /** The runs that could have shown the cause, and did not. */
  cleanRuns: number;
  /** Set if neither its saved faults nor its row can be run any more. */
  isObsolete?: boolean;
}

/** A cause that only mixed or aimed faults have shown is rarer, so it gets more runs. */
const RUNS = { planned: 4, mixed: 16, unpromised: 2 };
/** A cause may fail a dozen rows, which the table runs again anyway. */
const MAX_ROWS = 2;

export function hasSameCause({ diagnosis, key, checker }: EarlierFailure, now: RunFailure): boolean {
  if (diagnosis) return diagnosis.id === now.diagnosis?.id || hasShortKey(now, diagnosis.id);
  return key === now.key || key === now.releasedKeys[1] || checker === now.diagnosis?.id;
}

/** Each finding gets one run even if the budget is spent. */
export async function runRetry(
  retry: Retry,
  scenario: Scenario,
  grader: Grader,
  { firstSeed, budget, accepted }: Pick<GradingOptions, 'firstSeed' | 'budget' | 'accepted'>,
  readFinding: (file: string) => NearFinding | undefined,
): Promise<void> {
  const rows = listSituations(scenario).filter(({ obstacle }) => obstacle === undefined);
  const findings = retry.earlier.flatMap((earlier, rank) => {
    const near = readFinding(earlier.file);
    const row = rows.find(({ name, title }) =>
      near ? name === near.record.row : title === earlier.situation,
    );
    const name = row?.name ?? (near?.scenario && near.record.row);
    return name === undefined || (row?.choice && rank >= MAX_ROWS) ? [] : [{ earlier, near, row, name }];
  });
  retry.isObsolete = findings.length === 0;
  const hasStar = findings.some(({ row }) => row?.isPromised !== false);
  const fullCount = findings.some(({ row }) => row?.choice) ? RUNS.planned : RUNS.mixed;
  const runCount = hasStar ? fullCount : RUNS.unpromised;
  for (let index = 0; !retry.isObsolete && index * findings.length < runCount; index += 1)
    for (const { earlier, near, row, name } of findings) {
      if (index === 0 ? budget.isStopped : budget.isSpent) return;
      const trial = planNearTrial(
        { ...near, planRow: row && ((attempt) => planRun(row, attempt)) },
        firstSeed,
        index,
      );
      const planned = trial.rounds?.schedule ? undefined : row;
      const task: RowTask = {
        name,
        seed: trial.seed,
        known: [],
        choice: trial.rounds?.choice,
        trial: planned ? undefined : trial,
        isRetry: true,
        isBrief: !hasStar,
      };
      const { grade, failures } = await grader.runRow(task);
      for (const failure of failures) {
        const isAccepted = accepted.acceptsFailure(failure.key, [failure.releasedKeys]);
        retry.found.push({
          failure: { ...failure, isAccepted, column: findColumn(scenario, failure.checker) },
          title: row?.title ?? earlier.situation,
          isPromised: planned?.isPromised ?? (earlier.promised && row?.isPromised !== false),
        });
      }
      // A weaker form of the cause, which breaks no promise, must not end the search for the one that does.
      const needsPromise = findings.some((one) => one.earlier.promised && one.row?.isPromised !== false);
      // Neither must an accepted key end the search for another.
      const hidesOther = ({ isAccepted, key }: RowFailure): boolean =>
        isAccepted && retry.earlier.some((one) => one.key !== key);
      if (
        retry.found.some(
          ({ failure, isPromised }) =>
            hasSameCause(earlier, failure) &&
            (!needsPromise || (isPromised && failure.breaksPromise && !hidesOther(failure))),
        )
      )
        return;
      const open = [...grade.failed, ...grade.idle, ...Object.keys(grade.reasons)];
      const isDecided = ![earlier.checker, ...PRECONDITIONS].some((checker) => open.includes(checker));
      const hadFault = row === undefined || findDiskGap(row, [grade]) === undefined;
      if (grade.tested?.writesReadBack && isDecided && hadFault) retry.cleanRuns += 1;
    }
}
