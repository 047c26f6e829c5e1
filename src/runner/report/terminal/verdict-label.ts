import { isMissed } from '../../../check/points-table.ts';
import { withoutIdleRows } from '../../run/idle-rows.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { VERDICT_NAMES, type Verdict } from '../../run/verdict.ts';
import type { RunOutcome } from '../recording/playback.ts';

/** A run's verdict, and for each checker the expected verdict (`wanted`) and whether it was `met`. */
export interface JudgedOutcome {
  readonly verdict: Verdict;
  readonly rows: readonly (Pick<JudgedRow, 'wanted' | 'verdict' | 'met' | 'seen' | 'vacuous'> & {
    readonly checker?: string;
  })[];
}

/**
 * A run's verdict as HTML reports and the dashboard display it. The style `intended` marks a failure that the
 * testcase demonstrates on purpose.
 */
export interface VerdictLabel {
  readonly style: Verdict | 'intended';
  readonly text: string;
}

/**
 * Returns the display label for a run's verdict. Intended failures get their own labels, because the raw
 * verdicts would mislead: a run that fails as expected has the verdict `holds`, while a fork (a rerun with
 * changes) with the same failure has `broken`.
 * @param originalRun for a fork, the outcome of the run that it changes
 */
export function labelVerdict({ verdict, rows }: JudgedOutcome, originalRun?: RunOutcome): VerdictLabel {
  if (verdict === 'holds' && rows.some(isIntendedFailure))
    return { style: 'intended', text: 'fails as intended' };
  const intendedCheckers = (originalRun?.rows ?? []).filter(isIntendedFailure).map(({ checker }) => checker);
  const unmetCheckers = rows.filter(({ met }) => !met).map(({ checker }) => checker);
  const failsLikeOriginal =
    unmetCheckers.length > 0 &&
    unmetCheckers.every((checker) => intendedCheckers.some((one) => one === checker));
  if (verdict === 'broken' && failsLikeOriginal) return { style: 'intended', text: 'still fails' };
  // The fork's own testcase passes in the terminal, which knows of no original.
  if (verdict === 'holds' && originalRun && findUncheckedFailure(originalRun, { verdict, rows }))
    return { style: 'undecided', text: 'passed, but the failure is not checked' };
  return { style: verdict, text: VERDICT_NAMES[verdict] };
}

/** Says why a fork cannot tell whether a failure of an earlier run is gone. Only the check that failed can. */
export function findUncheckedFailure(earlier: RunOutcome, fork: JudgedOutcome): string | undefined {
  if (earlier.points?.rows.some(isMissed)) return 'a changed run gets no points';
  if (earlier.facts?.violations.length) return 'the state of a changed run is not checked';
  for (const { checker } of earlier.rows.filter(({ verdict }) => verdict === 'broken')) {
    const rows = withoutIdleRows(fork.rows).filter((row) => row.checker === checker);
    if (rows.length === 0) return `${checker} has checked nothing in this run`;
    const undecided = rows.find(({ verdict }) => verdict === 'undecided');
    if (undecided) return `${undecided.seen} (${checker})`;
  }
  return undefined;
}

function isIntendedFailure({ wanted, met }: JudgedOutcome['rows'][number]): boolean {
  return wanted === 'broken' && met;
}
