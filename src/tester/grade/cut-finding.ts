/** Replaces the finding of a broken promise by a shorter run. This is a task of its own, so that the bug is announced first. */

import { must } from '../../base/lib/assert.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { toSchedule } from '../explore/search/rounds/plan.ts';
import {
  attemptRerun,
  cutRun,
  findSuspectTick,
  showsSymptom,
  toSymptom,
} from '../services/reruns/cut-run.ts';
import { type Destination, describeForPage, formatFinding } from './describe-failure.ts';
import { diagnose, mayHaveCure } from './search/diagnose.ts';
import { runGraded } from './search/graded-run.ts';
import type { CutTask, RowTask } from './search/grader.ts';
import { findRow, type RecordedFailure, type SavedFailure } from './search/run-failure.ts';

/** `text` is the scenario of the cut run, if a shorter run has failed. */
export type CutReply = { readonly failures: readonly SavedFailure[]; readonly text?: string | undefined };

/** The first run is often the right one, and the second confirms that. */
const MAX_CUT_RUNS = 3;

export function nameWholeFile(file: string): string {
  return file.replace(/\.yaml$/, '.whole.yaml');
}

export function planCut(
  task: RowTask,
  failures: readonly RecordedFailure[],
  causeIds: readonly string[],
  file: string,
): CutTask | undefined {
  const { run } = must(failures[0], 'a failure');
  const marks = failures.flatMap(({ checker, key, run }, index) => {
    const witness = findRow(run, checker)?.witness;
    const tick = witness && findSuspectTick(run, checker, witness);
    if (witness === undefined || tick === undefined) return [];
    return { ...toSymptom(run.scenario, checker, witness), key, causeId: `${causeIds[index]}`, tick };
  });
  if (marks.length < failures.length) return undefined;
  const rounds = { ...task.trial?.rounds, kind: 'repeated', schedule: toSchedule(run.scenario) } as const;
  return {
    file,
    row: { ...task, trial: { seed: task.seed, faults: [], rounds } },
    suspectTick: Math.max(...marks.map(({ tick }) => tick)),
    failures: marks,
    mayHaveCure: causeIds.some((id) => mayHaveCure(run, id)),
  };
}

/** A shorter run counts only if each failure of the file keeps its key and its cause. */
export function cutFinding(
  testcase: Testcase,
  whole: Scenario,
  task: CutTask,
  destination: Destination,
): CutReply {
  const replay = (scenario: Scenario): readonly RecordedFailure[] | undefined => {
    const { failures } = runGraded(scenario);
    const alike = task.failures.flatMap(({ key, causeId, ...symptom }) => {
      const failure = failures.find((one) => one.key === key && one.breaksPromise);
      const row = failure && findRow(failure.run, failure.checker);
      return row && showsSymptom(scenario, row, symptom) && diagnose(failure).id === causeId ? failure : [];
    });
    return alike.length === task.failures.length ? alike : undefined;
  };
  let runsLeft = MAX_CUT_RUNS;
  const cut = cutRun(whole, task.suspectTick, replay, () => --runsLeft >= 0);
  const failures = cut ?? (task.mayHaveCure ? attemptRerun(() => replay(whole)) : undefined) ?? [];
  const row = { ...task.row, wholeFile: nameWholeFile(task.file) };
  return {
    failures: failures.map((one) => ({
      ...describeForPage(one, destination),
      diagnosis: diagnose(one, true),
    })),
    text: cut && formatFinding(testcase, row, must(cut[0], 'a failure'), destination),
  };
}
